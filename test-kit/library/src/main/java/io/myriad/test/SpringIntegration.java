package io.myriad.test;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ClassUtils;

/**
 * Gives the application context of a {@link MyriadTest} a cluster of its own. Cached contexts keep running, so their
 * operators would compete in a shared one.
 */
final class SpringIntegration implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(Class<?> testClass,
            List<ContextConfigurationAttributes> attributes) {
        MyriadTest test = TestContextAnnotationUtils.findMergedAnnotation(testClass, MyriadTest.class);
        return test == null ? null : new Customizer(test);
    }

    static MyriadCluster cluster(ExtensionContext context) {
        try {
            return SpringExtension.getApplicationContext(context).getBean(MyriadCluster.class);
        } catch (IllegalStateException e) {
            // Spring's message lists the whole configuration instead of the cause.
            throw e.getCause() instanceof MyriadException cause ? cause : e;
        }
    }

    /** Whether Spring resolves a parameter, as it does all those of an {@code @Autowired} constructor. */
    static boolean resolves(ParameterContext parameter, ExtensionContext context) {
        return new SpringExtension().supportsParameter(parameter, context);
    }

    /** Part of the key of Spring's context cache. */
    private record Customizer(MyriadTest test) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            if (context.getParent() != null && context.getParent().containsBean(beanName(MyriadCluster.class))) {
                return;
            }
            MyriadCluster cluster = MyriadCluster.builder().serverOf(test).manifests(test.manifests()).start();
            // Registered first, so it is destroyed after all beans, also if the context fails to start.
            ((DefaultSingletonBeanRegistry) context.getBeanFactory()).registerDisposableBean("myriadServer",
                    cluster::close);
            context.getEnvironment().getPropertySources().addFirst(
                    new MapPropertySource("myriad", Map.of("myriad.kubeconfig", cluster.kubeconfigFile().toString())));
            register(context, MyriadCluster.class, () -> cluster);
            for (String name : Clients.TYPES) {
                if (ClassUtils.isPresent(name, context.getClassLoader())) {
                    Class<?> type = ClassUtils.resolveClassName(name, context.getClassLoader());
                    register(context, type, () -> cluster.createClient(type));
                }
            }
            KubeconfigProperty.set(cluster, cluster.cleanup);
        }

        private static void register(ConfigurableApplicationContext context, Class<?> type, Supplier<?> instance) {
            RootBeanDefinition bean = new RootBeanDefinition(type);
            bean.setInstanceSupplier(instance);
            bean.setPrimary(true);
            bean.setLazyInit(true);
            bean.setDestroyMethodName("");
            ((BeanDefinitionRegistry) context.getBeanFactory()).registerBeanDefinition(beanName(type), bean);
        }

        private static String beanName(Class<?> type) {
            return "myriad." + type.getSimpleName();
        }
    }
}
