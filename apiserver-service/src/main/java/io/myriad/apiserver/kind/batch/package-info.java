/** The kinds of the API group {@code batch}: Jobs and CronJobs. */
@NullMarked
package io.myriad.apiserver.kind.batch;

import org.jspecify.annotations.NullMarked;
