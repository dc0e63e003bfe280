package dev.inlay.internal.actor.typed;

import dev.inlay.actor.Actor;
import dev.inlay.actor.OnActivate;
import dev.inlay.actor.OnDeactivate;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.actor.Timer;
import dev.inlay.internal.actor.ActorTrigger.Kind;
import dev.inlay.internal.actor.ActorType;
import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.component.SimilarNames;
import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A class with the annotation {@link Actor}, checked and prepared for calls. Immutable. */
public final class ActorClass {

    private final Class<?> type;
    private final Actor settings;
    private final AnnotationReader reader;
    private final ActorConstructor constructor;
    private final Map<String, ActorMethod> methods = new HashMap<>();
    private final ActorMethodNames methodNames = new ActorMethodNames();
    private final Triggered reminders;
    private final Triggered timers;
    private final @Nullable ActorMethod onActivate;
    private final @Nullable ActorMethod onDeactivate;

    /**
     * The methods for reminders or timers.
     *
     * @param methods the methods by the names of the reminders or timers
     * @param schedules those that are created automatically, by name
     */
    record Triggered(Map<String, ActorMethod> methods, Map<String, Schedule> schedules, ActorMethodNames names) {

        /** The method for a current or a former name; null if there is none. */
        @Nullable ActorMethod method(String name) {
            String current = names.resolve(name);
            return current == null ? null : methods.get(current);
        }
    }

    /** @throws InvalidActorException if the class cannot be used; the message says why */
    public ActorClass(Class<?> type) {
        this(type, AnnotationReader.PLAIN);
    }

    /**
     * The same for annotations with placeholders.
     *
     * @param texts replaces the placeholders in times
     */
    public static ActorClass of(Class<?> type, UnaryOperator<String> texts) {
        return new ActorClass(type, texts::apply);
    }

    private ActorClass(Class<?> type, AnnotationReader reader) {
        this.reader = reader;
        this.type = type;
        Actor annotation = type.getAnnotation(Actor.class);
        if (annotation == null) {
            throw new InvalidActorException(type, "it has no actor type (expected: @Actor(\"Cart\") on the class)");
        }
        this.settings = annotation;
        checkName();
        this.constructor = ActorConstructor.of(type);
        List<Method> declared = declaredMethods(type);
        addPublicMethods();
        this.reminders = triggered(
                Kind.REMINDER,
                declared,
                Reminder.class,
                Reminder::name,
                r -> List.of(r.formerNames()),
                r -> schedule(r.dueTime(), r.period(), r.ttl()));
        this.timers = triggered(
                Kind.TIMER,
                declared,
                Timer.class,
                Timer::name,
                t -> List.of(),
                t -> schedule(t.dueTime(), t.period(), t.ttl()));
        this.onActivate = callback(declared, OnActivate.class);
        this.onDeactivate = callback(declared, OnDeactivate.class);
    }

    private void checkName() {
        if (settings.value().isBlank() || settings.value().matches(".*[#?/\\\\\\p{Cntrl}].*")) {
            throw new InvalidActorException(
                    type, "its actor type is '" + settings.value() + "' (expected: a name without # ? / \\)");
        }
    }

    /** Also the methods of superclasses, except those that are overridden. */
    private static List<Method> declaredMethods(Class<?> type) {
        List<Method> methods = new ArrayList<>();
        for (Class<?> part = type; part != null && part != Object.class; part = part.getSuperclass()) {
            for (Method method : part.getDeclaredMethods()) {
                boolean isOverridden = methods.stream().anyMatch(known -> overrides(known, method));
                if (!method.isSynthetic() && !isOverridden) {
                    methods.add(method);
                }
            }
        }
        return methods;
    }

    private static boolean overrides(Method method, Method inherited) {
        return method.getName().equals(inherited.getName())
                && List.of(method.getParameterTypes()).equals(List.of(inherited.getParameterTypes()));
    }

    private void addPublicMethods() {
        List<Method> callable = Stream.of(type.getMethods())
                .filter(method -> method.getDeclaringClass() != Object.class
                        && !method.isSynthetic()
                        && !Modifier.isStatic(method.getModifiers()))
                .toList();
        for (Method method : callable) {
            String name = KotlinMethods.nameAmong(method, callable, String::equals);
            methods.put(name, ActorMethod.of(type, method));
            if (methodNames.add(name, method, List.of()) != null) {
                throw new InvalidActorException(
                        type,
                        "it has two public methods with the name " + method.getName()
                                + " (expected: different names, because callers send only the name)");
            }
        }
    }

    private <A extends Annotation> Triggered triggered(
            Kind trigger,
            List<Method> declared,
            Class<A> annotation,
            Function<A, String> name,
            Function<A, List<String>> formerNames,
            Function<A, Schedule> schedule) {
        Map<String, ActorMethod> found = new HashMap<>();
        Map<String, Schedule> schedules = new HashMap<>();
        String kind = "@" + annotation.getSimpleName();
        ActorMethodNames names = new ActorMethodNames();
        List<Method> annotated = declared.stream()
                .filter(method -> method.isAnnotationPresent(annotation))
                .toList();
        for (Method method : annotated) {
            A settings = Objects.requireNonNull(method.getAnnotation(annotation));
            checkParameters(method, kind, 1);
            boolean isNamed = !name.apply(settings).isEmpty();
            String key = isNamed ? name.apply(settings) : KotlinMethods.nameAmong(method, annotated, String::equals);
            found.put(key, ActorMethod.of(type, method));
            String taken = names.add(key, isNamed ? null : method, formerNames.apply(settings));
            if (taken != null) {
                throw new InvalidActorException(type, "it has two " + kind + " methods with the name '" + taken + "'");
            }
            Schedule times = schedule.apply(settings);
            if (!times.isEmpty()) {
                checkTimes(trigger, method, times);
                schedules.put(key, times);
            }
        }
        return new Triggered(Map.copyOf(found), Map.copyOf(schedules), names);
    }

    private void checkTimes(Kind trigger, Method method, Schedule times) {
        try {
            Wakeups.check(trigger, times);
        } catch (IllegalArgumentException e) {
            throw new InvalidActorException(
                    type, "the times of its method " + method.getName() + ": " + e.getMessage());
        }
    }

    private Schedule schedule(String dueTime, String period, String ttl) {
        try {
            return new Schedule(time("dueTime", dueTime), time("period", period), time("ttl", ttl));
        } catch (IllegalArgumentException e) {
            throw new InvalidActorException(type, "the times of a reminder or a timer: " + e.getMessage());
        }
    }

    /** The text is stored, in Dapr's formats, which lack the unit {@code d}. */
    private String time(String attribute, String text) {
        String resolved = reader.resolve(text);
        return resolved.matches("\\d+d")
                ? AnnotationReader.parse(attribute, resolved).toHours() + "h"
                : resolved;
    }

    private @Nullable ActorMethod callback(List<Method> declared, Class<? extends Annotation> annotation) {
        List<Method> found = declared.stream()
                .filter(method -> method.isAnnotationPresent(annotation))
                .toList();
        if (found.isEmpty()) {
            return null;
        }
        String kind = "@" + annotation.getSimpleName();
        if (found.size() > 1) {
            throw new InvalidActorException(type, "it has " + found.size() + " " + kind + " methods (expected: one)");
        }
        checkParameters(found.get(0), kind, 0);
        return ActorMethod.of(type, found.get(0));
    }

    private void checkParameters(Method method, String kind, int maximum) {
        int count = KotlinMethods.parameters(method).size();
        if (count > maximum) {
            throw new InvalidActorException(
                    type,
                    "its " + kind + " method " + method.getName() + " has " + count
                            + " parameters (expected: "
                            + (maximum == 0 ? "none" : "none, or one for the data") + ")");
        }
    }

    /** The name of the actor type. */
    public String name() {
        return settings.value();
    }

    /** The annotated class. */
    public Class<?> type() {
        return type;
    }

    /** Without a context, all reminders are declared. The state records those, and one that a failed save has left behind ends when it is due. */
    boolean hasTransactionalReminders() {
        return settings.transactionalReminders() && constructor.takesContext();
    }

    /**
     * The settings of the actor type.
     *
     * @param idleTimeout the idle timeout if the annotation has none
     * @param drainTimeout the drain timeout if the annotation has none
     */
    public ActorType settings(Duration idleTimeout, Duration drainTimeout) {
        return settings(idleTimeout, drainTimeout, null);
    }

    /** The same, with the call timeout if the annotation has none; null for no limit. */
    public ActorType settings(Duration idleTimeout, Duration drainTimeout, @Nullable Duration callTimeout) {
        return new ActorType(
                name(),
                duration("idleTimeout", settings.idleTimeout(), idleTimeout),
                duration("drainTimeout", settings.drainTimeout(), drainTimeout),
                settings.reentrant() ? settings.maxCallDepth() : 0,
                duration("callTimeout", settings.callTimeout(), callTimeout == null ? Duration.ZERO : callTimeout));
    }

    private Duration duration(String field, String text, Duration other) {
        try {
            String resolved = reader.resolve(text);
            return resolved.isEmpty() ? other : AnnotationReader.parse("it", resolved);
        } catch (IllegalArgumentException e) {
            throw new InvalidActorException(type, "its " + field + " is wrong: " + e.getMessage());
        }
    }

    /** The parameters of its constructor that {@link ActorDependencies} provide. */
    public List<Parameter> dependencies() {
        return constructor.dependencies();
    }

    ActorConstructor constructor() {
        return constructor;
    }

    /** The public method with this name; null if there is none. */
    @Nullable ActorMethod method(String name) {
        String current = methodNames.resolve(name);
        return current == null ? null : methods.get(current);
    }

    Triggered reminders() {
        return reminders;
    }

    Triggered timers() {
        return timers;
    }

    @Nullable ActorMethod onActivate() {
        return onActivate;
    }

    @Nullable ActorMethod onDeactivate() {
        return onDeactivate;
    }

    /** The method for a reminder or timer with this name. */
    static ActorMethod find(Triggered triggered, String annotation, String name) {
        ActorMethod method = triggered.method(name);
        if (method == null) {
            throw new IllegalArgumentException(missing(triggered, annotation, name));
        }
        return method;
    }

    /** Says that there is no method for a reminder or timer. */
    static String missing(Triggered triggered, String annotation, String name) {
        Collection<String> known = triggered.methods().keySet();
        return "there is no @" + annotation + " method with the name '" + name + "'" + SimilarNames.hint(name, known);
    }
}
