/** Random and encoded API objects for tests. Other modules get this package from the test jar. */
@NullMarked
package io.myriad.api.testing;

import org.jspecify.annotations.NullMarked;
