/** The documents of {@code /statusz} and {@code /flagz}, which all components serve. */
@NullMarked
package io.myriad.api.zpages;

import org.jspecify.annotations.NullMarked;
