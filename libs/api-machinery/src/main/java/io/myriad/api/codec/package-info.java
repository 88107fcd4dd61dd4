/**
 * Encoding and decoding of objects as JSON, YAML and protobuf, driven by the schema tables. Some readers extract
 * single fields from encoded objects without decoding the rest.
 */
@NullMarked
package io.myriad.api.codec;

import org.jspecify.annotations.NullMarked;
