package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.MethodRef;
import dev.inlay.internal.json.Supertypes;
import dev.inlay.spring.internal.workflow.MethodOutline.Catch;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ChildWorkflowFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.WorkflowFailure;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * Finds each {@code catch} that waits for the exception of an activity or a child, which only ever arrives as a {@link WorkflowFailure}. It follows
 * the calls within the workflow class, and accepts a block if other code in its {@code try} may throw the exception.
 */
final class DeadCatches {

    /** The JVM throws these without a call. */
    private static final List<Class<?>> IMPLICIT = List.of(
            NullPointerException.class,
            ArithmeticException.class,
            ClassCastException.class,
            ArrayIndexOutOfBoundsException.class,
            ArrayStoreException.class,
            NegativeArraySizeException.class);

    private final Class<?> workflow;
    private final Map<MethodRef, MethodOutline> methods = new LinkedHashMap<>();

    private DeadCatches(Class<?> workflow) {
        this.workflow = workflow;
        Supertypes.of(workflow)
                .flatMap(type -> ClassFiles.methodsIfReadable(type).stream())
                .forEach(code -> methods.put(code.method(), new MethodOutline(code)));
    }

    static List<String> of(Class<?> workflow) {
        DeadCatches check = new DeadCatches(workflow);
        return check.methods.values().stream()
                .flatMap(method -> method.catches().flatMap(block -> check.findings(method, block)))
                .distinct()
                .toList();
    }

    private Stream<String> findings(MethodOutline method, Catch block) {
        try {
            return Stream.ofNullable(finding(method, block));
        } catch (IllegalArgumentException | LinkageError e) {
            LoggerFactory.getLogger(DeadCatches.class).debug("A catch in {} cannot be checked", workflow.getName(), e);
            return Stream.empty();
        }
    }

    private @Nullable String finding(MethodOutline method, Catch block) {
        Class<?> caught = load(block.type());
        List<Catch> parts = method.catches()
                .filter(each -> each.range().handler() == block.range().handler())
                .toList();
        if (parts.stream().anyMatch(each -> needsNoThrower(load(each.type()))) || isOwnFailure(caught)) {
            return null;
        }
        Set<MethodRef> calls = new LinkedHashSet<>();
        parts.forEach(each -> follow(method.callsIn(each), calls));
        if (calls.contains(MethodOutline.THROW)) {
            return null;
        }
        List<Executable> steps = new ArrayList<>();
        List<Executable> others = new ArrayList<>();
        for (MethodRef call : calls) {
            if (!methods.containsKey(call)) {
                Executable target = resolve(call);
                (isStep(load(call.owner()), target) ? steps : others).add(target);
            }
        }
        List<Executable> naming =
                steps.stream().filter(step -> names(step, caught)).toList();
        if (steps.isEmpty()
                || others.stream().anyMatch(other -> naming.isEmpty() ? !isTrivial(other) : mayThrow(other, caught))) {
            return null;
        }
        Executable step = (naming.isEmpty() ? steps : naming).get(0);
        String failure = (step.isAnnotationPresent(Run.class) ? ChildWorkflowFailure.class : ActivityFailure.class)
                .getSimpleName();
        String name = caught.getSimpleName();
        return "the catch of " + name + " in line " + method.lineOf(block) + " never gets the exception of "
                + step.getDeclaringClass().getSimpleName() + "." + step.getName() + ", which arrives as " + failure
                + " (cure: catch (" + (WorkflowFailure.class.isAssignableFrom(caught) ? "" : name + " | ") + failure
                + " e), and test the failure with is(" + name + ".class))";
    }

    private static boolean needsNoThrower(Class<?> caught) {
        return caught.getPackageName().equals(WorkflowFailure.class.getPackageName())
                || Error.class.isAssignableFrom(caught)
                || IMPLICIT.stream().anyMatch(caught::isAssignableFrom);
    }

    /** A failure that a signal method throws comes out of a step of the {@code @Run} method. */
    private boolean isOwnFailure(Class<?> caught) {
        return WorkflowFailure.class.isAssignableFrom(caught)
                && methods.values().stream()
                        .flatMap(MethodOutline::created)
                        .map(this::load)
                        .anyMatch(caught::isAssignableFrom);
    }

    private void follow(Stream<MethodRef> calls, Set<MethodRef> found) {
        for (MethodRef call : calls.toList()) {
            MethodOutline own = methods.get(call);
            if (found.add(call) && own != null) {
                follow(own.calls(), found);
            }
        }
    }

    private boolean isStep(Class<?> owner, Executable target) {
        return target instanceof Method
                && !Modifier.isStatic(target.getModifiers())
                && !owner.isAssignableFrom(workflow)
                && (owner.isAnnotationPresent(Activities.class) || target.isAnnotationPresent(Run.class));
    }

    private static boolean names(Executable target, Class<?> caught) {
        Activity settings = target.getAnnotation(Activity.class);
        return Stream.<Class<?>>concat(
                        Stream.of(target.getExceptionTypes()),
                        settings == null ? Stream.empty() : Stream.of(settings.noRetryFor()))
                .anyMatch(named -> caught.isAssignableFrom(named)
                        // "throws Exception" says nothing about unchecked exceptions.
                        || (named.isAssignableFrom(caught) && isUnchecked(named) == isUnchecked(caught)));
    }

    /** For an exception that a step names. Any code may throw the unchecked ones of the JDK. */
    private static boolean mayThrow(Executable other, Class<?> caught) {
        return names(other, caught)
                || caught.isAssignableFrom(other.getDeclaringClass())
                || (isUnchecked(caught) && caught.getName().startsWith("java.") && !isTrivial(other));
    }

    private static boolean isUnchecked(Class<?> exception) {
        return RuntimeException.class.isAssignableFrom(exception);
    }

    /** Boxing, logging, and the accessors of records. */
    private static boolean isTrivial(Executable target) {
        Class<?> owner = target.getDeclaringClass();
        return (ClassUtils.isPrimitiveWrapper(owner)
                        && Stream.of(target.getParameterTypes()).allMatch(Class::isPrimitive))
                || owner.getPackageName().equals("org.slf4j")
                || (owner.isRecord()
                        && Stream.of(owner.getRecordComponents()).anyMatch(each -> target.equals(each.getAccessor())));
    }

    private Executable resolve(MethodRef call) {
        Class<?> owner = load(call.owner());
        Stream<Executable> candidates = call.isConstructor()
                ? Stream.of(owner.getDeclaredConstructors())
                : Stream.concat(Supertypes.of(owner), Stream.of(Object.class))
                        .<Executable>flatMap(type -> Stream.of(type.getDeclaredMethods()))
                        .filter(method -> method.getName().equals(call.name()));
        return candidates
                .filter(each -> MethodRef.of(each).descriptor().equals(call.descriptor()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no method for " + call));
    }

    private Class<?> load(String internalName) {
        return ClassUtils.resolveClassName(internalName.replace('/', '.'), workflow.getClassLoader());
    }
}
