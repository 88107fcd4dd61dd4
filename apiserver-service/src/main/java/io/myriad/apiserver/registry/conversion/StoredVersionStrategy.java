package io.myriad.apiserver.registry.conversion;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.apiserver.kind.strategy.Strategy;
import io.myriad.apiserver.kind.validation.NameRule;

/**
 * Adapts a strategy for the storage version to objects of another version. As upstream, errors name the fields of the
 * storage version. The conversion must modify its arguments in place.
 */
final class StoredVersionStrategy implements Strategy {
    private final Strategy stored;
    private final Conversion conversion;

    StoredVersionStrategy(Strategy stored, Conversion conversion) {
        this.stored = stored;
        this.conversion = conversion;
    }

    private ObjectNode copy(ObjectNode served) {
        return conversion.toStored(served.deepCopy());
    }

    @Override
    public void applyDefaults(ObjectNode object) {
        stored.applyDefaults(conversion.toStored(object));
        conversion.toServed(object);
    }

    @Override
    public void prepareForCreate(ObjectNode object) {
        stored.prepareForCreate(conversion.toStored(object));
        conversion.toServed(object);
    }

    @Override
    public void prepareForUpdate(Target target, ObjectNode object, ObjectNode old) {
        stored.prepareForUpdate(target, conversion.toStored(object), copy(old));
        conversion.toServed(object);
    }

    @Override
    public List<FieldError> validateCreate(ObjectNode object) {
        return stored.validateCreate(copy(object));
    }

    @Override
    public List<FieldError> validateUpdate(Target target, ObjectNode object, ObjectNode old) {
        return stored.validateUpdate(target, copy(object), copy(old));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return stored.warnings(copy(object), old == null ? null : copy(old));
    }

    @Override
    public NameRule nameRule() {
        return stored.nameRule();
    }

    @Override
    public boolean tracksGeneration() {
        return stored.tracksGeneration();
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return stored.allowsCreateOnUpdate();
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return stored.allowsUnconditionalUpdate();
    }

    @Override
    public Set<String> resetFields(Target target) {
        return stored.resetFields(target);
    }

    @Override
    public long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
        return stored.gracePeriodSeconds(object, requested);
    }

    @Override
    public boolean selectableByNamespace() {
        return stored.selectableByNamespace();
    }

    @Override
    public Map<String, List<String>> selectableFields() {
        return stored.selectableFields();
    }

    @Override
    public long timeToLiveSeconds(ObjectNode object) {
        return stored.timeToLiveSeconds(object);
    }
}
