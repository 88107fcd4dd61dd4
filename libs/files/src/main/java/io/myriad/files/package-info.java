/** Reading and writing users' text files, and error messages about them. */
@NullMarked
package io.myriad.files;

import org.jspecify.annotations.NullMarked;
