package io.myriad.apiserver.kind;

/** The strategy of PodTemplates. */
public final class PodTemplateStrategy {
    private PodTemplateStrategy() {}

    public static Strategy create() {
        return DeclaredStrategy.plain().generation()
                .defaults(object -> PodSpecDefaults.ofTemplate(Defaults.object(object, "template")))
                .drops(object -> DisabledFields.dropFromPod(object.path("template")))
                .rules(check -> PodSpecValidation.validateTemplate(check.at("template")))
                .warnsOfChange((object, old) -> PodTemplateRules.templateWarnings(object, old, "template"));
    }
}
