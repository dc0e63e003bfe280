package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.Lambda;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodRef;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.internal.typed.declaration.Findings;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/** Finds at the start what would make the replay of a workflow differ from its first run. It reads only the class itself, with its lambdas. */
final class WorkflowClassCheck {

    private static final Logger LOG = LoggerFactory.getLogger(WorkflowClassCheck.class);

    /** What to use instead, by the patterns of methods. */
    private static final Map<Pattern, String> CURES = Map.of(
            Pattern.compile(
                    "java/time/\\w+\\.now|java/time/Clock\\.system\\w*|java/lang/System\\.(currentTimeMillis|nanoTime)|java/util/Calendar\\.getInstance"),
            "WorkflowContext.now",
            Pattern.compile("java/util/UUID\\.randomUUID"),
            "WorkflowContext.uuid",
            Pattern.compile(
                    "java/lang/Math\\.random|java/util/concurrent/ThreadLocalRandom\\.current|java/security/SecureRandom\\.<init>|java/util/Random\\.<init>\\(\\)V"
                            + "|java/util/Date\\.<init>\\(\\)V|java/lang/System\\.get(env|Property)|kotlin/random/Random\\$Default\\.next\\w+"),
            "WorkflowContext.once",
            Pattern.compile("java/lang/Thread\\.sleep|java/util/concurrent/TimeUnit\\.sleep"),
            "WorkflowContext.sleep",
            Pattern.compile(
                    "java/util/concurrent/(locks/(Reentrant|ReentrantReadWrite|Stamped)Lock|Semaphore)\\.<init>"),
            "WorkflowContext.newLock",
            Pattern.compile("java/lang/(Inheritable)?ThreadLocal\\.(get|set)"),
            "a field",
            Pattern.compile(
                    "java/lang/Thread\\.start\\w*|java/util/concurrent/(Executors\\.new\\w+|CompletableFuture\\.\\w+Async)|java/util/[\\w/]+\\.parallel(Stream)?"),
            "WorkflowContext.async");

    /** @param method that has the call */
    private record Finding(String method, String text) {}

    private final List<Finding> findings = new ArrayList<>();

    /** The lambdas that are given to {@code once}, which is there for such code. */
    private final Set<String> recorded = new HashSet<>();

    private final Class<?> workflow;

    /** The methods of its activity beans that are no activities. */
    private final Set<MethodRef> hidden = new HashSet<>();

    private WorkflowClassCheck(Class<?> workflow) {
        this.workflow = workflow;
        activitiesOf(workflow)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> (method.getModifiers() & (Modifier.PUBLIC | Modifier.STATIC)) == 0)
                .forEach(method -> hidden.add(MethodRef.of(method)));
    }

    static Stream<Class<?>> activitiesOf(Class<?> workflow) {
        return Stream.of(workflow.getDeclaredConstructors())
                .flatMap(constructor -> Stream.of(constructor.getParameterTypes()))
                .filter(parameter -> parameter.isAnnotationPresent(Activities.class));
    }

    /** JSON has neither the lazy collections of an entity nor, often, its other ones. */
    private static void warnOfEntities(Class<?> workflow) {
        Stream.concat(
                        Stream.of(workflow.getDeclaredMethods())
                                .filter(method -> method.isAnnotationPresent(Run.class)
                                        || method.isAnnotationPresent(Signal.class)
                                        || method.isAnnotationPresent(Update.class)),
                        activitiesOf(workflow).flatMap(type -> Stream.of(type.getMethods())))
                .flatMap(method -> Stream.concat(
                        Stream.of(method.getGenericReturnType()), Stream.of(method.getGenericParameterTypes())))
                .map(ResolvableType::forType)
                .flatMap(type -> Stream.concat(Stream.of(type), Stream.of(type.getGenerics())))
                .map(ResolvableType::toClass)
                .filter(type -> MergedAnnotations.from(type).isPresent("jakarta.persistence.Entity"))
                .distinct()
                .forEach(entity -> LOG.warn(
                        "The workflow {} or one of its activities stores the JPA entity {} as JSON, which can lose its relations (cure: pass its id, or a record)",
                        workflow.getName(),
                        entity.getSimpleName()));
    }

    /** Also reports the code that would be ignored. */
    static void checkAll(List<Class<?>> workflows, ListableBeanFactory beans) {
        IgnoredAnnotations annotations = new IgnoredAnnotations(beans);
        for (Class<?> type : workflows) {
            check(type);
            Findings.report(
                    type,
                    Stream.concat(annotations.of(type).stream(), DeadCatches.of(type).stream())
                            .toList());
        }
    }

    /** Refuses injection, and logs the rest, which is harmless if it only serves a log line. */
    private static void check(Class<?> type) {
        ReflectionUtils.doWithFields(type, field -> {
            MergedAnnotations annotations = MergedAnnotations.from(field);
            if (annotations.isPresent(Autowired.class)
                    || annotations.isPresent(Value.class)
                    || annotations.isPresent("jakarta.inject.Inject")) {
                throw new InvalidWorkflowException(
                        type,
                        "its field " + field.getName()
                                + " asks for injection (expected: WorkflowContext and types with @Activities,"
                                + " as parameters of the constructor; an activity can return a setting)");
            }
        });
        warnOfEntities(type);
        findings(type)
                .forEach(finding -> LOG.warn("The workflow {} is not deterministic: {}", type.getName(), finding));
    }

    static List<String> findings(Class<?> type) {
        WorkflowClassCheck check = new WorkflowClassCheck(type);
        ClassFiles.methodsIfReadable(type).forEach(check::read);
        return check.findings.stream()
                .filter(finding -> !check.recorded.contains(finding.method()))
                .map(Finding::text)
                .toList();
    }

    private void read(MethodCode code) {
        String lastLambda = "";
        for (Op op : code.ops()) {
            Lambda lambda = op.lambda();
            MethodRef callee = op.callee();
            if (lambda != null) {
                lastLambda = lambda.body().name();
            } else if (callee != null) {
                String called = callee.owner() + "." + callee.name();
                String call = "line " + op.lineOrZero() + " calls " + callee.shortName();
                if (hidden.contains(callee)) {
                    throw new InvalidWorkflowException(
                            workflow, call + ", which is no activity (expected: a public method)");
                } else if (called.equals("dev/inlay/workflow/WorkflowContext.once")) {
                    recorded.add(lastLambda);
                }
                CURES.forEach((pattern, cure) -> {
                    if (pattern.matcher(called).matches()
                            || pattern.matcher(called + callee.descriptor()).matches()) {
                        findings.add(new Finding(code.method().name(), call + " (cure: " + cure + ", or an activity)"));
                    }
                });
            }
        }
    }
}
