package dev.inlay.internal.workflow.typed.bytecode;

import dev.inlay.internal.workflow.typed.BeanWorkflows;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The methods of the application through which a call has come. A question may read class files.
 *
 * @param callee the name of the method that the first frame calls
 */
public record CallStack(String callee, List<StackFrame> frames) {

    /** Hidden frames are the classes of lambdas, whose methods have the names that their callers use. */
    private static final StackWalker WALKER = StackWalker.getInstance(
            Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES));

    /** With its subpackages. */
    static final String EXECUTOR = BeanWorkflows.class.getPackageName();

    /** From the caller of a proxy to the function or method that Inlay has called. */
    public static CallStack ofProxy(Method called) {
        return new CallStack(
                called.getName(),
                WALKER.walk(all -> all.dropWhile(frame ->
                                isOwn(frame) || !called.getDeclaringClass().isAssignableFrom(frame.getDeclaringClass()))
                        .skip(1)
                        .takeWhile(frame -> !isOwn(frame))
                        .toList()));
    }

    /** The same for a method of the workflow's context. */
    public static CallStack ofContext(String called) {
        return new CallStack(
                called,
                WALKER.walk(all -> all.dropWhile(CallStack::isOwn)
                        .takeWhile(frame -> !isOwn(frame))
                        .toList()));
    }

    public static CallStack ofThread() {
        return new CallStack("", WALKER.walk(Stream::toList));
    }

    private static boolean isOwn(StackFrame frame) {
        return frame.getDeclaringClass().getPackageName().startsWith(EXECUTOR);
    }

    /** What all frames together do with the result. */
    public ResultUse resultUse() {
        ResultUse use = frames.isEmpty() ? ResultUse.OTHER : ResultUse.RETURNED;
        for (int i = 0; i < frames.size() && use != ResultUse.OTHER; i++) {
            use = use.then(useIn(i));
        }
        return use;
    }

    private ResultUse useIn(int index) {
        StackFrame frame = frames.get(index);
        if (frame.getDeclaringClass().isHidden() && frame.getClassName().contains("$$Lambda")) {
            // The class of a lambda only converts the result, but a primitive may be widened or unboxed.
            Class<?> returned = frame.getMethodType().returnType();
            return returned == void.class
                    ? ResultUse.DISCARDED
                    : returned.isPrimitive() ? ResultUse.OTHER : ResultUse.RETURNED;
        }
        List<ResultUse> uses =
                sitesOf(index).stream().map(CallSites.Site::use).distinct().toList();
        return uses.size() == 1 ? uses.get(0) : ResultUse.OTHER;
    }

    /** @param withoutLines whether a {@code finally} block in a class without line numbers counts */
    public boolean isCleanup(boolean withoutLines) {
        return hasFrame(CallSites.Site::isCleanup, withoutLines);
    }

    public boolean hasUnfinishedCleanup(boolean withoutLines) {
        return hasFrame(site -> site.isCleanup() || site.precedesCleanup(), withoutLines);
    }

    private boolean hasFrame(Predicate<CallSites.Site> test, boolean withoutLines) {
        for (int i = 0; i < frames.size(); i++) {
            if (CallSites.of(frames.get(i).getDeclaringClass()).hasCleanup()) {
                List<CallSites.Site> sites = possibleSitesOf(i);
                if (!sites.isEmpty()
                        && sites.stream().allMatch(test)
                        && (!sites.get(0).lacksLines() || withoutLines)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The names of the classes that the frame with this index catches, the innermost first. */
    public List<String> catchesOf(int index) {
        List<List<String>> all = possibleSitesOf(index).stream()
                .map(CallSites.Site::catches)
                .distinct()
                .toList();
        return all.size() == 1 ? all.get(0) : List.of();
    }

    /** One, unless an agent has moved the instructions and the line has several such calls. */
    private List<CallSites.Site> possibleSitesOf(int index) {
        List<CallSites.Site> inLine = sitesOf(index);
        List<CallSites.Site> exact = inLine.stream()
                .filter(site -> site.offset() == frames.get(index).getByteCodeIndex())
                .toList();
        return exact.isEmpty() ? inLine : exact;
    }

    private List<CallSites.Site> sitesOf(int index) {
        StackFrame frame = frames.get(index);
        return CallSites.of(frame.getDeclaringClass())
                .at(frame, index == 0 ? callee : frames.get(index - 1).getMethodName());
    }
}
