package dev.inlay.spring.internal.job;

import dev.inlay.InlayRuntime;
import dev.inlay.job.Durable;
import dev.inlay.spring.internal.method.BeanMethod;
import dev.inlay.spring.internal.method.BeanMethodRegistrar;
import dev.inlay.spring.internal.method.MethodKind;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.annotation.AnnotatedGenericBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.annotation.AnnotationBeanNameGenerator;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.core.env.StandardEnvironment;

/**
 * The beans that a worker has for a type, as far as the class path tells. They are only defined, never created. So the rules for names and
 * for the choice of a bean apply as they do in the worker.
 *
 * @param methods also those of the other classes that inherit the same methods, because they affect the names
 */
record WorkerModel(InjectedBean injected, List<AnnotatedJob> methods) {

    static WorkerModel of(Class<?> type, ConfigurableListableBeanFactory beans) {
        DefaultListableBeanFactory worker = new DefaultListableBeanFactory();
        for (Class<?> each : classesFor(type, beans)) {
            AnnotatedGenericBeanDefinition definition = new AnnotatedGenericBeanDefinition(each);
            AnnotationConfigUtils.processCommonDefinitionAnnotations(definition);
            String name = AnnotationBeanNameGenerator.INSTANCE.generateBeanName(definition, worker);
            worker.registerBeanDefinition(worker.containsBeanDefinition(name) ? each.getName() : name, definition);
        }
        Collector collector = new Collector(new ArrayList<>());
        BeanMethodRegistrar registrar = new BeanMethodRegistrar(
                worker, new StandardEnvironment(), beans.getBeanProvider(InlayRuntime.class), List.of(collector));
        try {
            registrar.afterSingletonsInstantiated();
        } finally {
            registrar.destroy();
        }
        return new WorkerModel(new InjectedBean(worker), collector.methods());
    }

    private static Set<Class<?>> classesFor(Class<?> type, ConfigurableListableBeanFactory beans) {
        Set<Class<?>> classes = new LinkedHashSet<>();
        if (Modifier.isAbstract(type.getModifiers())) {
            classes.addAll(DurableClasses.ofType(type, DurableClasses.scan(List.of(type), beans)));
        }
        if (classes.isEmpty()) {
            classes.add(type);
        }
        List<Class<?>> bases = classes.stream()
                .flatMap(each -> DurableClasses.methodsOf(each).stream()
                        .<Class<?>>map(Method::getDeclaringClass)
                        .filter(declaring -> declaring != each))
                .distinct()
                .toList();
        List<Class<?>> heirs = DurableClasses.scan(bases, beans);
        bases.forEach(base -> classes.addAll(DurableClasses.ofType(base, heirs)));
        return classes;
    }

    List<AnnotatedJob> methodsOf(Class<?> type) {
        return methods.stream()
                .filter(method -> type.isAssignableFrom(method.beanClass()))
                .toList();
    }

    private record Collector(List<AnnotatedJob> methods) implements MethodKind<Durable> {

        @Override
        public Class<Durable> annotation() {
            return Durable.class;
        }

        @Override
        public void add(BeanMethod method, Durable annotation) {
            methods.add(new AnnotatedJob(method, annotation));
        }

        @Override
        public void register(InlayRuntime runtime) {}
    }
}
