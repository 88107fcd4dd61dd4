package io.myriad.apiserver;

import java.security.KeyPair;

import io.myriad.certificates.KeyPairs;

/** Keys that take seconds to generate, and that all tests of a JVM therefore share. */
public final class TestKeys {
    public static final KeyPair RSA = KeyPairs.generateRsa();

    private TestKeys() {}
}
