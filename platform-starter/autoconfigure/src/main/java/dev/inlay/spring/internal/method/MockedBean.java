package dev.inlay.spring.internal.method;

import dev.inlay.spring.internal.job.DurableClasses;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.MethodMetadata;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A bean that a test has replaced with a mock of its interface. Its tasks keep the names and the settings that the real class gives them,
 * and run on the mock.
 *
 * @param mockedType the interface, or an abstract class
 */
record MockedBean(String name, Class<?> mockedType, Class<?> realClass) {

    /**
     * @param mocks the generated classes, by the names of their beans
     * @param present the classes of all beans, which no mock has replaced
     */
    static List<MockedBean> of(
            Map<String, Class<?>> mocks, Set<Class<?>> present, ConfigurableListableBeanFactory beans) {
        List<MockedBean> declared = mocks.entrySet().stream()
                .map(mock -> asDeclared(mock.getKey(), mock.getValue(), beans))
                .toList();
        List<Class<?>> open = declared.stream()
                .filter(MockedBean::lacksRealClass)
                .<Class<?>>map(MockedBean::mockedType)
                .toList();
        List<Class<?>> scanned = DurableClasses.scan(open, beans).stream()
                .filter(type -> !present.contains(type))
                .toList();
        return declared.stream()
                .map(mock -> mock.lacksRealClass() ? mock.withClassAmong(scanned) : mock)
                .toList();
    }

    /** The definition of the replaced bean is still there, unless the test has none, as in a slice. */
    private static MockedBean asDeclared(String name, Class<?> generated, ConfigurableListableBeanFactory beans) {
        Class<?> mocked =
                generated.getSuperclass() == Object.class ? generated.getInterfaces()[0] : generated.getSuperclass();
        String declared = beans.containsBeanDefinition(name) ? typeNameOf(beans.getBeanDefinition(name)) : null;
        Class<?> type = declared == null ? mocked : ClassUtils.resolveClassName(declared, beans.getBeanClassLoader());
        return new MockedBean(name, mocked, mocked.isAssignableFrom(type) ? type : mocked);
    }

    private static @Nullable String typeNameOf(BeanDefinition definition) {
        MethodMetadata factory =
                definition instanceof AnnotatedBeanDefinition annotated ? annotated.getFactoryMethodMetadata() : null;
        return factory == null ? definition.getBeanClassName() : factory.getReturnTypeName();
    }

    private boolean lacksRealClass() {
        return Modifier.isAbstract(realClass.getModifiers());
    }

    private MockedBean withClassAmong(List<Class<?>> classes) {
        List<Class<?>> candidates = DurableClasses.ofType(mockedType, classes);
        return new MockedBean(name, mockedType, candidates.size() == 1 ? candidates.get(0) : mockedType);
    }

    /** The method of the mock that takes the place of a method of the real class. Null if there is none, or if the mock lacks its schedule. */
    @Nullable Method counterpartOf(Method real) {
        return Stream.concat(
                        Stream.of(mockedType.getMethods()),
                        Stream.of(ReflectionUtils.getAllDeclaredMethods(mockedType)))
                .filter(method ->
                        AopUtils.getMostSpecificMethod(method, realClass).equals(real))
                .filter(method -> isScheduled(method) || !isScheduled(real))
                .findFirst()
                .orElse(null);
    }

    private static boolean isScheduled(Method method) {
        return !AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class)
                .isEmpty();
    }
}
