package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.Lambda;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodRef;
import dev.inlay.internal.workflow.typed.declaration.Findings;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.AllowNondeterminism;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.Query;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/** Finds at the start what would make the replay of a workflow differ from its first run. It reads the class and its superclasses, with their lambdas. */
final class WorkflowClassCheck {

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
    private record Finding(MethodRef method, String text) {}

    private final List<Finding> findings = new ArrayList<>();

    /** The methods that call each method or create each lambda. One that gives a lambda to {@code once}, which is there for such code, does not count. */
    private final Map<MethodRef, Set<MethodRef>> callers = new HashMap<>();

    /** Queries, whose results are not recorded, and the methods with {@link AllowNondeterminism}. */
    private final Set<MethodRef> allowed = new HashSet<>();

    /** The methods that only the class itself can call. */
    private final Set<MethodRef> internal = new HashSet<>();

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

    /** Refuses injection, and the calls that a replay would not repeat. */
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
        List<String> findings = findings(type);
        if (!findings.isEmpty()) {
            throw new InvalidWorkflowException(
                    type,
                    "a replay would not repeat it, as " + String.join("; ", findings)
                            + ". If the result is harmless, or open workflows have to end with this code, annotate the method with @AllowNondeterminism");
        }
    }

    static List<String> findings(Class<?> type) {
        WorkflowClassCheck check = new WorkflowClassCheck(type);
        Stream.<Class<?>>iterate(type, each -> each != null && each != Object.class, Class::getSuperclass)
                .forEach(check::read);
        return check.findings.stream()
                .filter(finding -> !type.isAnnotationPresent(AllowNondeterminism.class)
                        && check.isReplayed(finding.method(), new HashSet<>()))
                .map(Finding::text)
                .toList();
    }

    private boolean isReplayed(MethodRef method, Set<MethodRef> visited) {
        if (allowed.contains(method) || !visited.add(method)) {
            return false;
        }
        Set<MethodRef> known = callers.get(method);
        return known == null
                || !internal.contains(method)
                || known.stream().anyMatch(caller -> isReplayed(caller, visited));
    }

    private void read(Class<?> type) {
        Stream.<Executable>concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredConstructors()))
                .forEach(method -> {
                    if (method.isAnnotationPresent(AllowNondeterminism.class)
                            || method.isAnnotationPresent(Query.class)) {
                        allowed.add(MethodRef.of(method));
                    } else if (Modifier.isPrivate(method.getModifiers()) || method.isSynthetic()) {
                        internal.add(MethodRef.of(method));
                    }
                });
        ClassFiles.methodsIfReadable(type).forEach(this::read);
    }

    private void read(MethodCode code) {
        List<Op> calls = code.ops().stream()
                .filter(op -> op.lambda() != null || op.callee() != null)
                .toList();
        Op lastLambda = null;
        Set<Op> recorded = new HashSet<>();
        for (Op op : calls) {
            MethodRef callee = op.callee();
            if (callee == null) {
                lastLambda = op;
            } else if (hidden.contains(callee)) {
                throw new InvalidWorkflowException(
                        workflow, describe(op, callee) + ", which is no activity (expected: a public method)");
            } else if (lastLambda != null
                    && callee.owner().equals("dev/inlay/workflow/WorkflowContext")
                    && callee.name().equals("once")) {
                recorded.add(lastLambda);
            }
        }
        for (Op op : calls) {
            Lambda lambda = op.lambda();
            MethodRef callee = lambda == null ? Objects.requireNonNull(op.callee()) : lambda.body();
            Set<MethodRef> ofCallee = callers.computeIfAbsent(callee, _ -> new HashSet<>());
            if (!recorded.contains(op)) {
                ofCallee.add(code.method());
                findCure(callee)
                        .ifPresent(cure -> findings.add(new Finding(
                                code.method(), describe(op, callee) + " (cure: " + cure + ", or an activity)")));
            }
        }
    }

    private static Optional<String> findCure(MethodRef callee) {
        String called = callee.owner() + "." + callee.name();
        return CURES.entrySet().stream()
                .filter(each -> each.getKey().matcher(called).matches()
                        || each.getKey().matcher(called + callee.descriptor()).matches())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static String describe(Op op, MethodRef callee) {
        return "line " + op.lineOrZero() + " calls " + callee.shortName();
    }
}
