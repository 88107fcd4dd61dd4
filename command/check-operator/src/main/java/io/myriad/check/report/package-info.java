/** The results, as text, JSON and JUnit XML. */
@NullMarked
package io.myriad.check.report;

import org.jspecify.annotations.NullMarked;
