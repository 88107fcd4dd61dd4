package io.myriad.apiserver.custom;

import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.apiserver.aggregation.LocalApiServices;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.Selection;

/** The group versions of custom resources, for their APIServices. */
public record DefinedVersions(ResourceCatalog catalog) implements LocalApiServices.Definitions {
    private static final ObjectStorage.ListQuery CACHED = new ObjectStorage.ListQuery(
            new Selection("", LabelSelector.everything(), FieldSelector.everything()), "0",
            ObjectStorage.VersionMatch.UNSET, 0, "");

    @Override
    public Set<String> served() {
        return catalog.state().served().values().stream().filter(ServedResource::custom)
                .map(resource -> resource.kind().apiVersion()).collect(Collectors.toSet());
    }

    @Override
    public boolean isDefined(String group, String version) {
        ServedResource definitions = catalog.state().served(Definition.RESOURCE);
        return definitions != null && definitions.storage().list(CACHED).items().stream()
                .filter(stored -> stored.name().substring(stored.name().indexOf('.') + 1).equals(group))
                .flatMap(stored -> new Definition(definitions.form().decode(stored)).versions().stream())
                .anyMatch(one -> one.served() && one.name().equals(version));
    }

    @Override
    public void onChange(Runnable listener) {
        catalog.onChange(listener);
    }
}
