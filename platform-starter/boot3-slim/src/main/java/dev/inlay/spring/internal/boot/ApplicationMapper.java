package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.inlay.spring.internal.invoke.InvokeExchangeFactoryBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.autoconfigure.jackson.JacksonProperties;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jackson.JsonComponent;
import org.springframework.boot.jackson.JsonMixinModuleEntries;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The {@code ObjectMapper} with the application's settings. Spring Boot creates one only if spring-web is on the class path,
 * which the slim starter does not bring and the complete one does. The format of stored values must not depend on that.
 */
final class ApplicationMapper {

    private static final String COMPLETE_STARTER = "META-INF/inlay/complete-starter";
    private static final String KOTLIN_MODULE = "com.fasterxml.jackson.module.kotlin.KotlinModule";
    private static final String PARAMETER_NAMES_MODULE = "com.fasterxml.jackson.module.paramnames.ParameterNamesModule";

    /** Classes of dependencies that bring spring-web: Spring MVC, WebFlux and spring-boot-starter-json. */
    private static final List<String> WEB_STACKS = List.of(
            "org.springframework.web.servlet.DispatcherServlet",
            "org.springframework.web.reactive.DispatcherHandler",
            PARAMETER_NAMES_MODULE);

    /** An application that defines a bean of one of these types expects the mapper to be used. */
    private static final List<String> BUILDER_BEANS = List.of(
            "org.springframework.http.converter.json.Jackson2ObjectMapperBuilder",
            "org.springframework.boot.autoconfigure.jackson.Jackson2ObjectMapperBuilderCustomizer");

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;
    private final ClassLoader loader;

    ApplicationMapper(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
        this.loader = Objects.requireNonNullElse(
                beans.getBeanClassLoader(), getClass().getClassLoader());
    }

    /** Whether the application has a mapper, and would have it without the spring-web of the complete starter. */
    boolean isIntended() {
        if (names(ObjectMapper.class).length == 0) {
            return false;
        }
        return isCertain()
                || BUILDER_BEANS.stream()
                        .filter(this::isPresent)
                        .map(this::load)
                        .anyMatch(this::hasOwnBean);
    }

    /** Whether {@link #isIntended} misses a mapper, because it must not create a {@code FactoryBean} to learn its type. */
    boolean isOfLaterFactory() {
        return names(ObjectMapper.class).length == 0 && find() != null;
    }

    /** False if only a builder or customizer speaks for the mapper: a library may define one whenever it finds spring-web. */
    boolean isCertain() {
        return loader.getResource(COMPLETE_STARTER) == null
                || WEB_STACKS.stream().anyMatch(this::isPresent)
                || hasOwnBean(ObjectMapper.class)
                || names(InvokeExchangeFactoryBean.class).length > 0;
    }

    /** Whether its format may differ from that of the standard codec. */
    boolean isCustomized() {
        List<Class<?>> mixins = new ArrayList<>();
        beans.getBeanProvider(JsonMixinModuleEntries.class)
                .forEach(entries -> entries.doWithEntry(loader, (type, mixin) -> mixins.add(mixin)));
        return properties().isBound()
                || hasOwnBean(Module.class)
                || beans.getBeanNamesForAnnotation(JsonComponent.class).length > 0
                || !mixins.isEmpty()
                || isPresent(KOTLIN_MODULE);
    }

    /** The bean; null if there is none, or several without a primary one. */
    @Nullable ObjectMapper find() {
        return beans.getBeanProvider(ObjectMapper.class).getIfUnique();
    }

    /** The bean, or a mapper with the same settings. Either reads classes by their constructors, as in a web application. */
    ObjectMapper findOrBuild() {
        ObjectMapper mapper = find();
        if (mapper == null) {
            return build(properties().orElseGet(JacksonProperties::new))
                    .registerModules(
                            beans.getBeanProvider(Module.class).orderedStream().toList());
        }
        boolean canCopy = mapper.getClass() == ObjectMapper.class || mapper.getClass() == JsonMapper.class;
        return canCopy && !isIntended() ? mapper.copy().registerModule(new ConstructorParameters()) : mapper;
    }

    /** A mapper with the standard format that reads classes by their constructors, which the standard codec can only write. */
    ObjectMapper withoutSettings() {
        return build(new JacksonProperties());
    }

    private ObjectMapper build(JacksonProperties properties) {
        ObjectMapper mapper = JacksonSettings.toMapper(properties, loader).registerModule(new ConstructorParameters());
        return isPresent(KOTLIN_MODULE)
                ? mapper.registerModule((Module) BeanUtils.instantiateClass(load(KOTLIN_MODULE)))
                : mapper;
    }

    private BindResult<JacksonProperties> properties() {
        return Binder.get(environment).bind("spring.jackson", JacksonProperties.class);
    }

    private boolean hasOwnBean(Class<?> type) {
        return Arrays.stream(names(type)).anyMatch(name -> !isOfSpringBoot(name));
    }

    private boolean isOfSpringBoot(String bean) {
        String factory = beans.containsBeanDefinition(bean)
                ? beans.getBeanDefinition(bean).getFactoryBeanName()
                : null;
        return factory != null && factory.startsWith(JacksonAutoConfiguration.class.getName());
    }

    private String[] names(Class<?> type) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false);
    }

    private boolean isPresent(String className) {
        return ClassUtils.isPresent(className, loader);
    }

    private Class<?> load(String className) {
        return ClassUtils.resolveClassName(className, loader);
    }
}
