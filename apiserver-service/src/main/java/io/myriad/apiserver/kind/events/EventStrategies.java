package io.myriad.apiserver.kind.events;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import tools.jackson.databind.JsonNode;

import io.myriad.api.codec.FlatEvent;
import io.myriad.api.value.Names;
import io.myriad.apiserver.kind.strategy.DeclaredStrategy;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;
import io.myriad.apiserver.storage.ProtobufIndexer;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The strategies of Events in the core group and in {@code events.k8s.io}. Errors use the core group's field names. */
public final class EventStrategies {
    private static final int TEXT_LIMIT = 128;
    private static final int NOTE_LIMIT = 1024;
    private static final List<String> TYPES = List.of("Normal", "Warning");
    /** The immutable fields of an {@code events.k8s.io} Event, mapped to their names in the core group. */
    private static final Map<String, String> IMMUTABLE = Map.ofEntries(Map.entry("regarding", "involvedObject"),
            Map.entry("reason", "reason"), Map.entry("note", "message"), Map.entry("deprecatedSource", "source"),
            Map.entry("deprecatedFirstTimestamp", "firstTimestamp"),
            Map.entry("deprecatedLastTimestamp", "lastTimestamp"), Map.entry("deprecatedCount", "count"),
            Map.entry("type", "type"), Map.entry("eventTime", "eventTime"), Map.entry("action", "action"),
            Map.entry("related", "related"), Map.entry("reportingController", "reportingController"),
            Map.entry("reportingInstance", "reportingInstance"));

    private EventStrategies() {}

    /** @param seconds the time to live of Events */
    public static Strategy core(long seconds) {
        return eventWith(seconds,
                check -> common(check, check.at("involvedObject"), check.at("reportingComponent"),
                        check.at("message")))
                .named(NameRule.PATH_SEGMENT);
    }

    public static Strategy events(long seconds) {
        return eventWith(seconds,
                check -> common(check, renamed(check, "regarding"), check.at("reportingController"),
                        renamed(check, "note")))
                .createRules(EventStrategies::create).updateRules(EventStrategies::update);
    }

    private static DeclaredStrategy eventWith(long seconds, Consumer<Check> rules) {
        return DeclaredStrategy.plain().createsOnUpdate().expires(event -> seconds).rules(rules)
                .selectable(Map.ofEntries(Map.entry("involvedObject.kind", List.of("involvedObject", "kind")),
                        Map.entry("involvedObject.namespace", List.of("involvedObject", "namespace")),
                        Map.entry("involvedObject.name", List.of("involvedObject", "name")),
                        Map.entry("involvedObject.uid", List.of("involvedObject", "uid")),
                        Map.entry("involvedObject.apiVersion", List.of("involvedObject", "apiVersion")),
                        Map.entry("involvedObject.resourceVersion", List.of("involvedObject", "resourceVersion")),
                        Map.entry("involvedObject.fieldPath", List.of("involvedObject", "fieldPath")),
                        Map.entry("reason", List.of("reason")),
                        Map.entry("reportingComponent", List.of("reportingComponent")),
                        Map.entry("source",
                                List.of("source", "component", ProtobufIndexer.OR, "reportingComponent")),
                        Map.entry("type", List.of("type"))));
    }

    private static Check renamed(Check check, String field) {
        return check.at(IMMUTABLE.getOrDefault(field, field)).on(check.at(field).value());
    }

    private static void common(Check check, Check object, Check controller, Check message) {
        Check involved = object.at("namespace");
        String namespace = check.at("metadata").at("namespace").text();
        boolean timed = check.at("eventTime").present();
        if (!fitsNamespace(involved.text(), namespace, timed)) {
            involved.invalid("does not match event.namespace");
        }
        if (!timed) {
            return;
        }
        controller.required();
        controller.fresh().plain().matches(Names::qualifiedName);
        for (String field : List.of("reportingInstance", "action", "reason")) {
            limited(check.at(field).required(), TEXT_LIMIT);
        }
        limited(message, NOTE_LIMIT);
    }

    private static boolean fitsNamespace(String involved, String namespace, boolean timed) {
        return involved.isEmpty()
                ? namespace.isEmpty() || namespace.equals("default") || (timed && namespace.equals("kube-system"))
                : timed || involved.equals(namespace);
    }

    /** Whether a new Event passes the rules of its strategy, which also says why it does not. */
    public static boolean accepts(FlatEvent.Api api, FlatEvent event, String namespace) {
        boolean timed = event.eventMicros() != 0;
        if (!fitsNamespace(event.about().namespace(), namespace, timed)) {
            return false;
        }
        if (timed && !(Names.qualifiedName(event.reportingComponent()).isEmpty() && isShort(event.reportingInstance())
                && isShort(event.action()) && isShort(event.reason()) && fits(event.message(), NOTE_LIMIT))) {
            return false;
        }
        return api == FlatEvent.Api.CORE || (timed && TYPES.contains(event.type()) && event.firstSecond() == 0
                && event.lastSecond() == 0 && event.count() == 0 && event.sourceComponent().isEmpty()
                && event.sourceHost().isEmpty());
    }

    private static boolean isShort(String text) {
        return !text.isEmpty() && fits(text, TEXT_LIMIT);
    }

    /** Upstream's limits count bytes of UTF-8, of which one {@code char} takes at most three. */
    private static boolean fits(String text, int bytes) {
        return text.length() <= bytes / 3 || text.getBytes(UTF_8).length <= bytes;
    }

    private static void limited(Check text, int length) {
        if (!fits(text.text(), length)) {
            text.invalid("can have at most " + length + " characters");
        }
    }

    private static void create(Check check) {
        series(check);
        check.at("eventTime").required();
        Check type = check.at("type");
        if (!TYPES.contains(type.text())) {
            type.invalid("has invalid value: " + type.text());
        }
        for (String old : List.of("deprecatedFirstTimestamp", "deprecatedLastTimestamp", "deprecatedCount",
                "deprecatedSource")) {
            Check field = renamed(check, old);
            if (!field.zero()) {
                field.invalid("needs to be unset");
            }
        }
    }

    private static void series(Check check) {
        Check series = check.at("series");
        if (series.present()) {
            if (series.at("count").number() < 2) {
                series.at("count").invalid("should be at least 2");
            }
            series.at("lastObservedTime").required();
        }
    }

    private static void update(Check check, JsonNode old) {
        if (!check.at("series").value().equals(old.path("series"))) {
            series(check);
        }
        IMMUTABLE.keySet().forEach(field -> renamed(check, field).unchanged(old.path(field)));
    }
}
