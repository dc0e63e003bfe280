package dev.inlay.spring.internal.runtime;

import dev.inlay.spring.internal.redis.OnRedisAddressCondition;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.StringUtils;

/**
 * Ahead-of-time processing evaluates conditions in the build. This bean, which only such an application has, warns of each property
 * that would choose other beans now.
 */
final class BuildTimeProperties implements InitializingBean {

    private static final Logger LOG = LoggerFactory.getLogger(BuildTimeProperties.class);

    /** The properties in the conditions of the auto-configurations, and whether each is on if it is not set. */
    private static final Map<String, Boolean> SWITCHES = Map.of(
            "inlay.enabled", true,
            "inlay.invoke.serve", true,
            "inlay.outbox.enabled", true,
            "inlay.api.enabled", false,
            "inlay.isolated", false,
            "inlay.kubernetes.enabled", false);

    private final Set<String> onInBuild;
    private final Environment environment;

    /** @param onInBuild names, separated by commas */
    BuildTimeProperties(String onInBuild, Environment environment) {
        this.onInBuild = StringUtils.commaDelimitedListToSet(onInBuild);
        this.environment = environment;
    }

    @Override
    public void afterPropertiesSet() {
        Set<String> onNow = switchedOn(environment);
        Set<String> changed = new TreeSet<>(onInBuild);
        changed.addAll(onNow);
        changed.removeIf(name -> onInBuild.contains(name) && onNow.contains(name));
        if (!changed.isEmpty()) {
            LOG.warn(
                    "These properties differ from the build, whose ahead-of-time processing has already chosen the beans: {}"
                            + " (cure: set them for process-aot as for this start, or start without spring.aot.enabled)",
                    changed);
        }
    }

    private static Set<String> switchedOn(Environment environment) {
        Set<String> names = new TreeSet<>();
        SWITCHES.forEach((name, isOnByDefault) -> {
            boolean isOn = environment.containsProperty(name)
                    ? !"false".equalsIgnoreCase(environment.getProperty(name))
                    : isOnByDefault;
            if (isOn) {
                names.add(name);
            }
        });
        if (OnRedisAddressCondition.hasAddress(environment)) {
            names.add("the address in spring.data.redis");
        }
        return names;
    }

    /** The generated code keeps the arguments of a bean definition, and so the state of the build. */
    static final class Registrar implements ImportBeanDefinitionRegistrar {

        private final Environment environment;

        Registrar(Environment environment) {
            this.environment = environment;
        }

        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            if (SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)) {
                RootBeanDefinition definition = new RootBeanDefinition(BuildTimeProperties.class);
                definition
                        .getConstructorArgumentValues()
                        .addIndexedArgumentValue(0, String.join(",", switchedOn(environment)));
                definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
                registry.registerBeanDefinition("inlayBuildTimeProperties", definition);
            }
        }
    }
}
