/**
 * Defaulting and validation of the built-in kinds. {@link io.myriad.apiserver.kind.Strategies} maps each kind to its
 * strategy. Each API group has a subpackage; {@code strategy} and {@code validation} hold what they share.
 *
 * <p>The end of a class name says what the class does:
 *
 * <ul>
 * <li>{@code Strategy}: the strategy of one kind; {@code Strategies} if it creates those of several related kinds
 * <li>{@code Validation}: reports errors in a part of an object
 * <li>{@code Defaults}: sets missing fields
 * <li>{@code Warnings}: finds deprecated or questionable values
 * </ul>
 *
 * <p>Other classes parse a value or implement a feature that needs several of these steps, and are named after it,
 * such as {@code ImageReference} and {@code PodResize}.
 */
@NullMarked
package io.myriad.apiserver.kind;

import org.jspecify.annotations.NullMarked;
