package dev.inlay.internal.workflow.typed;

import com.google.protobuf.StringValue;
import dev.inlay.internal.failure.StackTraces;
import dev.inlay.internal.json.Supertypes;
import dev.inlay.internal.time.FatalErrorException;
import dev.inlay.internal.workflow.typed.executor.Flow;
import dev.inlay.internal.workflow.typed.history.FailureAnswers;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.workflow.WorkflowFailure;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import reactor.core.Exceptions;

/** Converts exceptions to what a history stores of them. */
public final class Failures {

    /** Each attempt of an activity adds a failure to a history, which has a limit. */
    private static final int MAX_MESSAGE = 2_000;

    private static final int MAX_STACK_TRACE = 3_000;
    private static final int MAX_CAUSES = 5;

    private Failures() {}

    /** See {@link WorkflowFailure#is}. */
    public static boolean is(String name, Class<?> type) {
        FailureAnswers answers = Flow.currentFailureAnswers();
        return answers == null ? isOfType(name, type) : answers.is(name, type);
    }

    /** @param neighbour a class of the application */
    public static boolean exists(String name, Class<?> neighbour) {
        return isOfType(name, Object.class, neighbour);
    }

    /** Whether the class with this name is the other one, or a subclass today. */
    public static boolean isOfType(String name, Class<?> type) {
        return isOfType(name, type, type);
    }

    /** @param neighbour a class whose loader may know the name */
    public static boolean isOfType(String name, Class<?> type, Class<?> neighbour) {
        return name.equals(type.getName()) || loadersOf(neighbour).anyMatch(loader -> isSubclass(name, type, loader));
    }

    private static Stream<ClassLoader> loadersOf(Class<?> type) {
        // A class of the JDK has no loader that knows those of the application.
        return Stream.of(
                        type.getClassLoader(),
                        Thread.currentThread().getContextClassLoader(),
                        Failures.class.getClassLoader())
                .filter(Objects::nonNull);
    }

    private static boolean isSubclass(String name, Class<?> type, ClassLoader loader) {
        try {
            return type.isAssignableFrom(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError ofAnotherApplication) {
            return false;
        }
    }

    /** Returns the exception of a method, and throws its error. */
    public static Exception thrownBy(InvocationTargetException call) {
        if (call.getCause() instanceof Error error) {
            throw error;
        }
        return call.getCause() instanceof Exception thrown ? thrown : call;
    }

    /** Without what futures and Reactor have put around it. */
    public static Throwable unwrap(Throwable failure) {
        Throwable plain = Exceptions.unwrap(failure);
        Throwable cause = plain.getCause();
        return cause != null && (plain instanceof CompletionException || plain instanceof FatalErrorException)
                ? unwrap(cause)
                : plain;
    }

    public static String typeOf(Throwable failure) {
        return failure instanceof WorkflowFailure known
                ? known.type()
                : failure.getClass().getName();
    }

    public static String messageOf(Throwable failure) {
        return cut(
                Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName()),
                MAX_MESSAGE);
    }

    /** For an exception that nobody has worded for the workflow. That of a commit, for example, says nothing by itself. */
    public static String messageWithCause(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; root.getCause() != null && depth < MAX_CAUSES; depth++) {
            root = root.getCause();
        }
        String own = messageOf(failure);
        return failure instanceof WorkflowFailure || own.contains(messageOf(root))
                ? own
                : cut(own + "; caused by " + root, MAX_MESSAGE);
    }

    public static TaskFailureDetails.Builder details(Throwable failure) {
        // The message has a field of its own.
        String trace = StackTraces.of(failure.getClass().getName(), failure, MAX_STACK_TRACE);
        return TaskFailureDetails.newBuilder()
                .setErrorType(typeOf(failure))
                .addAllInlayErrorSuperclasses(superclassesOf(failure))
                .setErrorMessage(messageWithCause(failure))
                .setStackTrace(StringValue.of(trace));
    }

    /** Up to the first one of the JDK. None for a failure that stands for another class, or for a class that no deployment renames. */
    private static List<String> superclassesOf(Throwable failure) {
        List<String> names = new ArrayList<>();
        String type = typeOf(failure);
        if (type.equals(failure.getClass().getName())) {
            Class<?> each = failure.getClass();
            while (!Supertypes.isOfJdk(each)) {
                each = Objects.requireNonNull(each.getSuperclass());
                names.add(each.getName());
            }
        }
        return names;
    }

    public static String cut(String text, int limit) {
        // Half of a surrogate pair would not survive being stored.
        return text.length() <= limit
                ? text
                : text.substring(0, Character.isLowSurrogate(text.charAt(limit)) ? limit - 1 : limit) + "…";
    }
}
