package io.myriad.whatif.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.myriad.analysis.Workload;
import io.myriad.importer.copy.Key;
import io.myriad.throwaway.Manifest;
import io.myriad.throwaway.Place;
import io.myriad.whatif.manifest.Trials;

/** Finds the manifest behind each name that an assessment uses: of an object, of a webhook, or of a needed key. */
final class Subjects {
    private final Map<String, Manifest> byName = new HashMap<>();
    private final Place input;

    Subjects(List<Manifest> manifests, Place input) {
        this.input = input;
        for (Manifest manifest : manifests) {
            byName.put(name(manifest), manifest);
            byName.put(manifest.description(), manifest);
            manifest.object().path("webhooks").forEach(webhook -> Stream
                    .of("", "ValidatingWebhook ", "MutatingWebhook ")
                    .forEach(prefix -> byName.putIfAbsent(prefix + webhook.path("name").asString(""), manifest)));
            if (manifest.kind().equals("CronJob")) {
                byName.putIfAbsent(new Key("Job", manifest.namespace(), Trials.jobName(manifest.name())).toString(),
                        manifest);
            }
        }
        manifests.stream().flatMap(manifest -> Need.allOf(manifest).stream()).filter(need -> !need.key().isEmpty())
                .forEach(need -> byName.putIfAbsent(need.target(), need.from()));
    }

    static String name(Manifest manifest) {
        return Key.of(manifest.object()).toString();
    }

    static String name(Workload object) {
        return new Key(object.kind(), object.namespace(), object.name()).toString();
    }

    Optional<Manifest> manifest(String subject) {
        return Optional.ofNullable(byName.get(subject));
    }

    /** Returns a finding about the object of the subject's manifest, or else about the subject itself. */
    Finding finding(Finding.Severity severity, Code code, String subject, String cause) {
        Optional<Manifest> manifest = manifest(subject);
        return new Finding(severity, code, manifest.map(Subjects::name).orElse(subject),
                manifest.map(Manifest::place).orElse(input), cause);
    }
}
