/**
 * Create-only resources that are not persisted: the SubjectAccessReview variants, SelfSubjectReview, TokenReview and
 * TokenRequest.
 */
@NullMarked
package io.myriad.apiserver.review;

import org.jspecify.annotations.NullMarked;
