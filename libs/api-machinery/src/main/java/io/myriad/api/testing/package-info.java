/** Random objects for tests and benchmarks of all modules. Not used in production. */
@NullMarked
package io.myriad.api.testing;

import org.jspecify.annotations.NullMarked;
