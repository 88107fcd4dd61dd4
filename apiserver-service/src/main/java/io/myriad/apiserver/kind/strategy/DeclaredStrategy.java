package io.myriad.apiserver.kind.strategy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.version.Features;
import io.myriad.apiserver.kind.validation.Check;
import io.myriad.apiserver.kind.validation.NameRule;

/**
 * A strategy composed of functions, for kinds that need no class of their own. Configured once before use, then
 * immutable.
 */
public final class DeclaredStrategy implements Strategy {
    /** Validates an update, given a check of the new object and the old object. */
    public interface UpdateRule extends BiConsumer<Check, ObjectNode> {}

    /** Returns the warnings for an object; {@code old} is null on a create. */
    public interface Warnings {
        List<String> of(ObjectNode object, @Nullable ObjectNode old);
    }

    private Features features = Features.LATEST;
    private NameRule nameRule = NameRule.SUBDOMAIN;
    private boolean status;
    private boolean generation;
    private boolean createsOnUpdate;
    private boolean unconditionalUpdates = true;
    private boolean byNamespace = true;
    private boolean statusKeepsMetadata;
    private Map<String, List<String>> selectable = Map.of();
    private List<String> renewed = List.of();
    private boolean heartbeats;
    private Consumer<ObjectNode> defaults = object -> {};
    private Consumer<ObjectNode> creation = object -> {};
    private BiConsumer<ObjectNode, ObjectNode> update = (object, old) -> {};
    private BiConsumer<ObjectNode, ObjectNode> statusUpdate = (object, old) -> {};
    private Consumer<Check> rules = check -> {};
    private Consumer<Check> createRules = check -> {};
    private UpdateRule updateRules = (check, old) -> {};
    private UpdateRule statusRules = (check, old) -> {};
    private Warnings warnings = (object, old) -> List.of();
    private Function<ObjectNode, List<String>> statusWarnings = object -> List.of();
    private ToLongFunction<ObjectNode> timeToLive = object -> 0;

    /** Returns a strategy for a kind without a status subresource. */
    public static DeclaredStrategy plain() {
        return new DeclaredStrategy();
    }

    /** Returns a strategy for a kind whose status can only be written through the status subresource. */
    public static DeclaredStrategy withStatus() {
        DeclaredStrategy strategy = new DeclaredStrategy();
        strategy.status = true;
        return strategy;
    }

    /** Sets the features that the rules see. */
    public DeclaredStrategy with(Features enabled) {
        features = enabled;
        return this;
    }

    public DeclaredStrategy named(NameRule rule) {
        nameRule = rule;
        return this;
    }

    public DeclaredStrategy generation() {
        generation = true;
        return this;
    }

    public DeclaredStrategy createsOnUpdate() {
        createsOnUpdate = true;
        return this;
    }

    /** Requires a resource version on updates. */
    public DeclaredStrategy conditionalUpdates() {
        unconditionalUpdates = false;
        return this;
    }

    public DeclaredStrategy selectable(Map<String, List<String>> fields) {
        selectable = fields;
        return this;
    }

    /** Sets the path of the renewal timestamp; see {@link Strategy#renewedTime}. */
    public DeclaredStrategy renewed(String... path) {
        renewed = List.of(path);
        return this;
    }

    /** Declares that conditions have heartbeat times; see {@link Strategy#hasHeartbeats}. */
    public DeclaredStrategy heartbeats() {
        heartbeats = true;
        return this;
    }

    public DeclaredStrategy defaults(Consumer<ObjectNode> setter) {
        defaults = setter;
        return this;
    }

    /** Sets the function that prepares a new object, in addition to clearing its status. */
    public DeclaredStrategy onCreate(Consumer<ObjectNode> setter) {
        creation = setter;
        return this;
    }

    /** Sets the function that prepares an update, in addition to preserving the status. */
    public DeclaredStrategy onUpdate(BiConsumer<ObjectNode, ObjectNode> setter) {
        update = setter;
        return this;
    }

    /** Sets the function that prepares a status update. */
    public DeclaredStrategy onStatusUpdate(BiConsumer<ObjectNode, ObjectNode> setter) {
        statusUpdate = setter;
        return this;
    }

    public DeclaredStrategy rules(Consumer<Check> check) {
        rules = check;
        return this;
    }

    /** Sets additional validation for creates. */
    public DeclaredStrategy createRules(Consumer<Check> check) {
        createRules = check;
        return this;
    }

    public DeclaredStrategy updateRules(UpdateRule check) {
        updateRules = check;
        return this;
    }

    /** Sets the validation of status updates. */
    public DeclaredStrategy statusRules(UpdateRule check) {
        statusRules = check;
        return this;
    }

    /** Makes status updates preserve labels, annotations, finalizers and owner references. */
    public DeclaredStrategy statusKeepsMetadata() {
        statusKeepsMetadata = true;
        return this;
    }

    /** Disallows {@code metadata.namespace} in field selectors. */
    public DeclaredStrategy notSelectableByNamespace() {
        byNamespace = false;
        return this;
    }

    /** Sets the function that returns warnings for a valid object. */
    public DeclaredStrategy warns(Function<ObjectNode, List<String>> texts) {
        return warnsOfChange((object, old) -> texts.apply(object));
    }

    /** Like {@link #warns}, for warnings that depend on the old object. */
    public DeclaredStrategy warnsOfChange(Warnings texts) {
        warnings = texts;
        return this;
    }

    /** Like {@link #warns}, for updates of the status. */
    public DeclaredStrategy warnsOfStatus(Function<ObjectNode, List<String>> texts) {
        statusWarnings = texts;
        return this;
    }

    public DeclaredStrategy expires(ToLongFunction<ObjectNode> seconds) {
        timeToLive = seconds;
        return this;
    }

    @Override
    public void applyDefaults(ObjectNode object) {
        defaults.accept(object);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        if (status) {
            object.remove("status");
        }
        creation.accept(object);
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode object, ObjectNode old) {
        switch (target) {
            case MAIN -> {
                if (status) {
                    Defaults.keep(object, old, "status");
                }
                update.accept(object, old);
            }
            case STATUS -> {
                keepAllButStatus(object, old);
                if (statusKeepsMetadata) {
                    Defaults.keepMetadata(object, old);
                }
                statusUpdate.accept(object, old);
            }
        }
    }

    private static void keepAllButStatus(ObjectNode object, ObjectNode old) {
        for (String field : List.copyOf(object.propertyNames())) {
            if (!isOwnOfEveryObject(field)) {
                object.remove(field);
            }
        }
        for (String field : old.propertyNames()) {
            if (!isOwnOfEveryObject(field)) {
                object.set(field, old.path(field));
            }
        }
    }

    private static boolean isOwnOfEveryObject(String field) {
        return switch (field) {
            case "apiVersion", "kind", "metadata", "status" -> true;
            default -> false;
        };
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode object) {
        List<FieldError> errors = new ArrayList<>();
        Check check = Check.of(object, errors, features);
        rules.accept(check);
        createRules.accept(check);
        return errors;
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode object, ObjectNode old) {
        List<FieldError> errors = new ArrayList<>();
        Check check = Check.ofUpdate(object, old, errors, features);
        if (target == Target.MAIN) {
            rules.accept(check);
            updateRules.accept(check, old);
        } else {
            statusRules.accept(check, old);
        }
        return errors;
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return warnings.of(object, old);
    }

    @Override
    public List<String> statusWarnings(ObjectNode object) {
        return statusWarnings.apply(object);
    }

    @Override
    public NameRule nameRule() {
        return nameRule;
    }

    @Override
    public Set<String> resetFields(Target target) {
        return target == Target.STATUS && statusKeepsMetadata
                ? Set.of("spec", "metadata")
                : Strategy.super.resetFields(target);
    }

    @Override
    public boolean tracksGeneration() {
        return generation;
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return createsOnUpdate;
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return unconditionalUpdates;
    }

    @Override
    public Map<String, List<String>> selectableFields() {
        return selectable;
    }

    @Override
    public List<String> renewedTime() {
        return renewed;
    }

    @Override
    public boolean hasHeartbeats() {
        return heartbeats;
    }

    @Override
    public boolean selectableByNamespace() {
        return byNamespace;
    }

    @Override
    public long timeToLiveSeconds(ObjectNode object) {
        return timeToLive.applyAsLong(object);
    }
}
