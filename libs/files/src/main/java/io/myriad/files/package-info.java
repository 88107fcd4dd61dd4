/** Files of users, in whatever way they were saved, and what to say when one cannot be used. */
@NullMarked
package io.myriad.files;

import org.jspecify.annotations.NullMarked;
