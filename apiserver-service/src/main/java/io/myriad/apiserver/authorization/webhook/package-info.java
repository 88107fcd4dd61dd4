/** Authorization by webhooks, which answer SubjectAccessReviews. */
@NullMarked
package io.myriad.apiserver.authorization.webhook;

import org.jspecify.annotations.NullMarked;
