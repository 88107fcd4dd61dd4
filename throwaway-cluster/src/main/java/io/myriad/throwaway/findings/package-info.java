/** What the reports of {@code check manifests} and {@code check operator} share: accepted findings, and JUnit XML. */
@NullMarked
package io.myriad.throwaway.findings;

import org.jspecify.annotations.NullMarked;
