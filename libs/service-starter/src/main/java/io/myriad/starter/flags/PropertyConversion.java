package io.myriad.starter.flags;

import java.beans.PropertyEditorSupport;
import java.nio.file.Path;
import java.util.Map;

import org.springframework.beans.factory.config.CustomEditorConfigurer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The conversions that the configuration properties of services need. */
@Configuration(proxyBeanMethods = false)
public final class PropertyConversion {
    @Bean
    static CustomEditorConfigurer propertyEditors() {
        CustomEditorConfigurer editors = new CustomEditorConfigurer();
        editors.setCustomEditors(Map.of(Path.class, LiteralPathEditor.class));
        return editors;
    }

    /** Binds file names literally. Spring's own editor would look for them on the class path first. */
    static final class LiteralPathEditor extends PropertyEditorSupport {
        @Override
        public void setAsText(String name) {
            setValue(name.isEmpty() ? null : Path.of(name));
        }
    }
}
