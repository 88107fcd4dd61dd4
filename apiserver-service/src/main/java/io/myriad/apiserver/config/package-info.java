/** Strict decoding of the API server's configuration files: authentication, encryption, audit policy and admission. */
@NullMarked
package io.myriad.apiserver.config;

import org.jspecify.annotations.NullMarked;
