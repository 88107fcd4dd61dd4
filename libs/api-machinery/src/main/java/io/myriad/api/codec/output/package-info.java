/**
 * The text formats in which clients ask for objects: media types, and the conversion of encoded objects to compact
 * JSON, indented JSON and YAML.
 */
@NullMarked
package io.myriad.api.codec.output;

import org.jspecify.annotations.NullMarked;
