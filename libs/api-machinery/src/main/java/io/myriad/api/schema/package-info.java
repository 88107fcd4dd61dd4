/**
 * The schema tables of the built-in API: types, fields, protobuf numbers, resources, and operations. They contain
 * data only; the code that interprets them is in the sibling packages.
 */
@NullMarked
package io.myriad.api.schema;

import org.jspecify.annotations.NullMarked;
