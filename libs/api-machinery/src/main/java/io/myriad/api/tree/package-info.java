/** Jackson trees that take little memory, and that decode their parts on first access. */
@NullMarked
package io.myriad.api.tree;

import org.jspecify.annotations.NullMarked;
