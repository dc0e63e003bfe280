package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.json.Supertypes;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the annotations of a workflow class that only work on a bean. Inlay creates the objects of workflows itself, without advice. */
final class IgnoredAnnotations {

    private static final String MOVE = "move it to an activity";

    /** By the beginnings of the annotations' names. */
    private static final Map<Pattern, String> CURES = Map.of(
            Pattern.compile(
                    "org\\.springframework\\.security\\.(access|authorization|core\\.annotation)\\.|jakarta\\.annotation\\.security\\.(?!PermitAll)"),
            "check the access in the bean that calls the WorkflowClient",
            Pattern.compile("jakarta\\.validation\\.|org\\.springframework\\.validation\\."),
            "validate in the bean that calls the WorkflowClient, or throw an exception in an @Update method",
            Pattern.compile(
                    "org\\.springframework\\.(transaction|cache|retry|resilience)\\.annotation\\.|jakarta\\.transaction\\.|javax\\.cache\\."
                            + "|io\\.github\\.resilience4j\\.|io\\.micrometer\\.(core|observation|tracing)\\.annotation\\."),
            MOVE,
            Pattern.compile("org\\.springframework\\.scheduling\\.annotation\\.Async"),
            "use WorkflowContext.async",
            Pattern.compile(
                    "org\\.springframework\\.(scheduling\\.annotation\\.Schedule|context\\.event\\.|messaging\\.handler\\.annotation\\.MessageMapping)"
                            + "|dev\\.inlay\\.(pubsub|job|binding|lock)\\."),
            "move it to a bean that calls the WorkflowClient",
            Pattern.compile("jakarta\\.annotation\\.(PostConstruct|PreDestroy|Resource)|jakarta\\.inject\\.Inject"
                    + "|org\\.springframework\\.beans\\.factory\\.annotation\\.(Autowired|Value|Lookup)"),
            "use the constructor, the @Run method or an activity");

    private static final String ASPECTJ = "org.aspectj.lang.annotation.";
    private static final Pattern POINTCUT =
            Pattern.compile("(?<!!)@(?:annotation|within|target)\\(\\s*([\\w.$]+)\\s*\\)");

    /** The names of the annotations that select the advice of the application's own aspects. */
    private final Set<String> advised = new HashSet<>();

    IgnoredAnnotations(ListableBeanFactory beans) {
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type = beans.getType(name, false);
            if (type != null
                    && MergedAnnotations.from(ClassUtils.getUserClass(type)).isPresent(ASPECTJ + "Aspect")) {
                ReflectionUtils.doWithMethods(type, this::addPointcuts);
            }
        }
    }

    private void addPointcuts(Method advice) {
        for (Annotation annotation : advice.getAnnotations()) {
            if (annotation.annotationType().getName().startsWith(ASPECTJ)) {
                Stream.of(advice.getParameterTypes())
                        .filter(Class::isAnnotation)
                        .forEach(type ->
                                advised.add(ClassUtils.getQualifiedName(type).replace('$', '.')));
                POINTCUT.matcher(AnnotationUtils.getAnnotationAttributes(annotation)
                                .toString())
                        .results()
                        .map(match -> match.group(1).replace('$', '.'))
                        .forEach(name -> advised.add(
                                name.contains(".")
                                        ? name
                                        : advice.getDeclaringClass().getPackageName() + "." + name));
            }
        }
    }

    List<String> of(Class<?> workflow) {
        List<String> found = new ArrayList<>();
        for (Class<?> type : Supertypes.of(workflow).toList()) {
            add(type, type.getSimpleName(), found);
            for (Method method : type.getDeclaredMethods()) {
                String place = "its method " + method.getName();
                add(method, place, found);
                withArguments(method.getAnnotatedReturnType()).forEach(result -> add(result, place, found));
                Stream.<AnnotatedElement>concat(
                                Stream.of(method.getParameters()),
                                Stream.of(method.getAnnotatedParameterTypes())
                                        .flatMap(IgnoredAnnotations::withArguments))
                        .forEach(parameter -> add(parameter, "a parameter of " + place, found));
            }
        }
        return found.stream().distinct().sorted().toList();
    }

    /** For constraints as in {@code List<@Email String>}. */
    private static Stream<AnnotatedType> withArguments(AnnotatedType type) {
        Stream<AnnotatedType> inner = type instanceof AnnotatedParameterizedType generic
                ? Stream.of(generic.getAnnotatedActualTypeArguments())
                : type instanceof AnnotatedArrayType array
                        ? Stream.of(array.getAnnotatedGenericComponentType())
                        : Stream.empty();
        return Stream.concat(Stream.of(type), inner.flatMap(IgnoredAnnotations::withArguments));
    }

    private void add(AnnotatedElement element, String place, List<String> found) {
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            // An aspect on Inlay's own annotations is no reason to remove them.
            if (!annotation.annotationType().getPackageName().equals("dev.inlay.workflow")) {
                MergedAnnotations.from(annotation).stream()
                        .flatMap(each -> cures(each.getType().getName()))
                        .findFirst()
                        .ifPresent(cure ->
                                found.add("@" + annotation.annotationType().getSimpleName() + " on " + place
                                        + " has no effect, because a workflow is not a bean (cure: " + cure + ")"));
            }
        }
    }

    private Stream<String> cures(String annotation) {
        return advised.contains(annotation.replace('$', '.'))
                ? Stream.of(MOVE)
                : CURES.entrySet().stream()
                        .filter(each -> each.getKey().matcher(annotation).lookingAt())
                        .map(Map.Entry::getValue);
    }
}
