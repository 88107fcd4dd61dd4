package io.myriad.apiserver.encryption;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.cache.Caches;
import io.myriad.apiserver.encryption.KmsPlugin.WrappedKey;

/**
 * The KMS v2 provider. Derives a data encryption key (DEK) per value from a seed, and stores the seed, encrypted by the
 * KMS plugin, with the value. The plugin is called when its key changes and once per distinct seed read, so it can be
 * unavailable for a few minutes.
 */
final class KmsCipher implements ValueCipher {
    private static final Logger log = LoggerFactory.getLogger(KmsCipher.class);
    /** The interval for polling the plugin's current key ID. */
    private static final long CHECK_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** How long a DEK seed is used for writes after the plugin last confirmed its key ID. */
    private static final long VALID_NANOS = TimeUnit.MINUTES.toNanos(3);
    /** How long a positive health check result is cached; the next constant is for a negative one. */
    private static final long HEALTHY_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long UNHEALTHY_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final int MAX_CACHED = 1000;
    private static final int KEY_BYTES = 32;

    /** Field numbers of the stored EncryptedObject. */
    private static final int DATA = 1;
    private static final int SECRET = 3;
    private static final int ANNOTATIONS = 4;
    private static final int SECRET_TYPE = 5;
    /**
     * The DEK source type for a seed, from which each value's DEK is derived. Otherwise the source is the DEK itself.
     */
    private static final long SEED = 1;

    private final KmsPlugin plugin;
    private final SecureRandom random;
    private final LongSupplier nanoTime;
    private final ReentrantLock pluginLock = new ReentrantLock();
    private final Cache<WrappedKey, byte[]> cache = Caches.withMaximumSize(MAX_CACHED);
    private volatile @Nullable Secret current;
    private volatile long nextCheckNanos;
    /** This and the next field are guarded by {@link #pluginLock}. */
    private boolean healthy;
    private long healthKnownUntilNanos;

    private record Secret(byte[] seed, WrappedKey wrapped, long confirmedNanos) {}

    KmsCipher(KmsPlugin plugin, SecureRandom random, LongSupplier nanoTime) {
        this.plugin = plugin;
        this.random = random;
        this.nanoTime = nanoTime;
        this.healthKnownUntilNanos = nanoTime.getAsLong();
    }

    /** Checks the plugin's health, and rotates the DEK seed if its key ID has changed. */
    boolean isHealthy() {
        pluginLock.lock();
        try {
            long now = nanoTime.getAsLong();
            if (now - healthKnownUntilNanos < 0) {
                return healthy;
            }
            try {
                current = next(current, now);
                nextCheckNanos = now + CHECK_NANOS;
                healthy = true;
            } catch (GeneralSecurityException e) {
                log.warn("KMS plugin health check failed: {}", e.getMessage());
                healthy = false;
            }
            healthKnownUntilNanos = nanoTime.getAsLong() + (healthy ? HEALTHY_NANOS : UNHEALTHY_NANOS);
            return healthy;
        } finally {
            pluginLock.unlock();
        }
    }

    private Secret current() throws GeneralSecurityException {
        Secret known = current;
        long now = nanoTime.getAsLong();
        Secret usable = known != null && now - known.confirmedNanos < VALID_NANOS ? known : null;
        if (usable != null && (now - nextCheckNanos < 0 || pluginLock.isLocked())) {
            return usable;
        }
        pluginLock.lock();
        try {
            Secret meanwhile = current;
            if (meanwhile != null && meanwhile != known) {
                return meanwhile;
            }
            nextCheckNanos = now + RETRY_NANOS;
            Secret next = next(known, now);
            current = next;
            nextCheckNanos = now + CHECK_NANOS;
            return next;
        } catch (GeneralSecurityException e) {
            if (usable == null) {
                throw e;
            }
            log.warn("Failed to rotate the data encryption key, still using the current one: {}", e.getMessage());
            return usable;
        } finally {
            pluginLock.unlock();
        }
    }

    private Secret next(@Nullable Secret known, long now) throws GeneralSecurityException {
        ByteString keyId = plugin.currentKeyId();
        if (known != null && known.wrapped.keyId().equals(keyId)) {
            return new Secret(known.seed, known.wrapped, now);
        }
        byte[] seed = new byte[KEY_BYTES];
        random.nextBytes(seed);
        WrappedKey wrapped = plugin.encrypt(seed);
        if (wrapped.encrypted().isEmpty() || wrapped.keyId().isEmpty()) {
            throw new GeneralSecurityException("KMS plugin returned an empty key");
        }
        cache.put(wrapped, seed);
        return new Secret(seed, wrapped, now);
    }

    private AesGcm cipher(byte[] seed, byte[] info) throws GeneralSecurityException {
        byte[] key = KDF.getInstance("HKDF-SHA256").deriveData(
                HKDFParameterSpec.expandOnly(new SecretKeySpec(seed, "HKDF-SHA256"), info, KEY_BYTES));
        return new AesGcm(key, random);
    }

    @Override
    public byte[] encrypt(byte[] value, byte[] place) throws GeneralSecurityException {
        Secret secret = current();
        byte[] info = new byte[KEY_BYTES];
        random.nextBytes(info);
        ByteString data = ByteString.copyFrom(info)
                .concat(ByteString.copyFrom(cipher(secret.seed, info).encrypt(value, place)));
        return KmsPlugin.fields().mergeField(DATA, KmsPlugin.field(data))
                .mergeField(KmsPlugin.KEY_ID, KmsPlugin.field(secret.wrapped.keyId()))
                .mergeField(SECRET, KmsPlugin.field(secret.wrapped.encrypted()))
                .mergeField(ANNOTATIONS, secret.wrapped.annotations()).mergeVarintField(SECRET_TYPE, (int) SEED).build()
                .toByteArray();
    }

    @Override
    public byte[] decrypt(byte[] stored, int from, byte[] place) throws GeneralSecurityException {
        UnknownFieldSet value = parse(stored, from);
        WrappedKey wrapped = wrapped(value);
        byte[] secret = cache.getIfPresent(wrapped);
        if (secret == null) {
            secret = plugin.decrypt(wrapped);
            cache.put(wrapped, secret);
        }
        byte[] data = KmsPlugin.first(value, DATA).toByteArray();
        if (!value.getField(SECRET_TYPE).getVarintList().contains(SEED)) {
            return new AesGcm(secret, random).decrypt(data, 0, place);
        }
        if (data.length < KEY_BYTES) {
            throw new GeneralSecurityException("the stored data was shorter than the required size");
        }
        return cipher(secret, Arrays.copyOf(data, KEY_BYTES)).decrypt(data, KEY_BYTES, place);
    }

    @Override
    public boolean isOutdated(byte[] stored, int from) throws GeneralSecurityException {
        return !wrapped(parse(stored, from)).keyId().equals(current().wrapped.keyId());
    }

    private static WrappedKey wrapped(UnknownFieldSet value) {
        return new WrappedKey(KmsPlugin.first(value, SECRET), KmsPlugin.first(value, KmsPlugin.KEY_ID),
                value.getField(ANNOTATIONS));
    }

    private static UnknownFieldSet parse(byte[] stored, int from) throws GeneralSecurityException {
        try {
            return UnknownFieldSet.parseFrom(CodedInputStream.newInstance(stored, from, stored.length - from));
        } catch (IOException e) {
            throw new GeneralSecurityException("malformed encrypted value", e);
        }
    }
}
