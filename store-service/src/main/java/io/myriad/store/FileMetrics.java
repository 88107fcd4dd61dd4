package io.myriad.store;

import java.io.File;
import java.nio.file.Path;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

import io.myriad.certificates.CertificateFiles;
import io.myriad.metrics.CertificateExpiry;

/** The metrics of the files that the store's options name: space on its disks, and expiry of its certificates. */
final class FileMetrics {
    private FileMetrics() {}

    static void register(StoreOptions options, MeterRegistry registry) {
        disk(registry, "data", options.dataDirectory());
        Path log = options.logDirectory();
        if (log != null) {
            disk(registry, "wal", log);
        }
        TlsOptions tls = options.tls();
        CertificateFiles files = new CertificateFiles(new CertificateExpiry(registry)::report)
                .credential("serving", tls.clients().certificate(), tls.clients().key())
                .credential("peer", tls.peers().certificate(), tls.peers().key())
                .authorities("client-ca", tls.clients().trustedAuthorities())
                .authorities("peer-ca", tls.peers().trustedAuthorities())
                .authorities("metrics-ca", tls.metricsReaders());
        if (!tls.toPeers().equals(tls.peers())) {
            files.credential("peer-client", tls.toPeers().certificate(), tls.toPeers().key());
        }
    }

    private static void disk(MeterRegistry registry, String directory, Path path) {
        File file = path.toFile();
        // A directory that has not been created yet would report a full disk.
        Gauge.builder("myriad_store_disk_available_bytes",
                () -> file.exists() ? (double) file.getUsableSpace() : Double.NaN).tag("directory", directory)
                .register(registry);
        Gauge.builder("myriad_store_disk_size_bytes", () -> file.exists() ? (double) file.getTotalSpace() : Double.NaN)
                .tag("directory", directory).register(registry);
    }
}
