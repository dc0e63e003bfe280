package dev.inlay.internal.workflow.typed.bytecode;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodCode.TryRange;
import dev.inlay.internal.bytecode.MethodRef;
import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * What the class file of an application's class says about the calls in it. A call is found by its line, because agents, such as those for
 * test coverage, move the instructions. Immutable.
 */
final class CallSites {

    /**
     * @param isCleanup whether the call is in a {@code finally} block, or closes a resource of a {@code try}
     * @param precedesCleanup whether it is in the {@code try} that has such a cleanup
     * @param lacksLines whether both were found by the order of the calls alone
     * @param catches the classes in the {@code catch} blocks around it, the innermost first
     */
    record Site(
            int offset,
            ResultUse use,
            boolean isCleanup,
            boolean precedesCleanup,
            boolean lacksLines,
            List<String> catches) {}

    private record Key(String method, int line, String callee) {}

    /** @param target the method, with the variable on which it is called */
    private record Call(Key key, Op op, Target target) {}

    private record Target(int variable, MethodRef method) {}

    /** The {@code finally} blocks of these libraries are no cleanup of a workflow. */
    private static final List<String> LIBRARIES = List.of(
            "java.", "jdk.", "kotlin.", "kotlinx.", "reactor.", "org.springframework.aop.", CallStack.EXECUTOR + ".");

    private static final int NO_VARIABLE = -1;

    private static final ClassValue<CallSites> OF_CLASSES = new ClassValue<>() {
        @Override
        protected CallSites computeValue(Class<?> type) {
            return new CallSites(type);
        }
    };

    private final Map<Key, List<Site>> sites = new HashMap<>();
    private final boolean hasCleanup;

    private CallSites(Class<?> type) {
        if (!type.isHidden() && LIBRARIES.stream().noneMatch(type.getName()::startsWith)) {
            try {
                ClassFiles.methodsOf(type).forEach(method -> new MethodCalls(method).addTo(sites));
            } catch (IOException e) {
                // Not cached, because another result for the same class would change the steps of a workflow.
                throw new LinkageError("the class file of " + type.getName() + " cannot be read", e);
            } catch (RuntimeException | LinkageError e) {
                sites.clear();
                LoggerFactory.getLogger(CallSites.class)
                        .warn(
                                "The class file of {} cannot be parsed, so a cancellation can skip a call in its finally blocks: {} (cure: WorkflowContext.uncancellable)",
                                type.getName(),
                                e.toString());
            }
        }
        hasCleanup = sites.values().stream().flatMap(List::stream).anyMatch(Site::isCleanup);
    }

    /** The first use of a class reads its file. */
    static CallSites of(Class<?> type) {
        return OF_CLASSES.get(type);
    }

    boolean hasCleanup() {
        return hasCleanup;
    }

    /** The calls of that method in the line of the frame; none if the class has no file. */
    List<Site> at(StackFrame frame, String callee) {
        return sites.getOrDefault(new Key(frame.getMethodName(), frame.getLineNumber(), callee), List.of());
    }

    private static final class MethodCalls {

        private final MethodCode code;
        private final List<Call> calls = new ArrayList<>();

        MethodCalls(MethodCode code) {
            this.code = code;
            for (Op op : code.ops()) {
                MethodRef callee = op.callee();
                if (callee != null) {
                    calls.add(new Call(
                            new Key(code.method().name(), op.line(), callee.name()),
                            op,
                            new Target(op.isLabelled() ? NO_VARIABLE : variableOf(code.before(op)), callee)));
                }
            }
        }

        void addTo(Map<Key, List<Site>> sites) {
            Set<Target> resources = resources();
            Set<Call> cleanup = new HashSet<>();
            Set<Call> beforeCleanup = new HashSet<>();
            Set<Call> covered = new HashSet<>();
            Set<Call> withResource = new HashSet<>();
            code.tryRanges().stream()
                    .collect(Collectors.groupingBy(TryRange::handler))
                    .values()
                    .forEach(ranges -> {
                        String type = ranges.getFirst().type();
                        List<Call> inTry = ranges.stream()
                                .flatMap(range -> calls.stream().filter(call -> range.covers(call.op())))
                                .toList();
                        List<Call> inFinally = type == null ? copiesOfFinally(ranges, inTry) : List.of();
                        covered.addAll(inTry);
                        cleanup.addAll(inFinally);
                        if (!inFinally.isEmpty()) {
                            beforeCleanup.addAll(inTry);
                        } else if (!resources.isEmpty() && "java/lang/Throwable".equals(type)) {
                            withResource.addAll(inTry);
                        }
                    });
            for (Call call : calls) {
                sites.computeIfAbsent(call.key(), _ -> new ArrayList<>(1))
                        .add(new Site(
                                call.op().offset(),
                                covered.contains(call) ? ResultUse.OTHER : ResultUse.of(call.op(), code),
                                cleanup.contains(call) || resources.contains(call.target()),
                                beforeCleanup.contains(call) || withResource.contains(call),
                                call.key().line() == MethodCode.NO_LINE
                                        && !resources.contains(call.target())
                                        && (cleanup.contains(call) || !withResource.contains(call)),
                                catchesAround(call)));
            }
        }

        private List<String> catchesAround(Call call) {
            return code.tryRanges().stream()
                    .filter(range -> range.covers(call.op()))
                    .flatMap(range -> Stream.ofNullable(range.type()))
                    .map(type -> type.replace('/', '.'))
                    .toList();
        }

        /** The calls that close the resources of a {@code try}. In the copy for exceptions, {@code addSuppressed} follows them. */
        private Set<Target> resources() {
            return IntStream.range(1, calls.size())
                    .filter(i -> calls.get(i).key().callee().equals("addSuppressed")
                            && calls.get(i - 1).key().callee().equals("close"))
                    .mapToObj(i -> calls.get(i - 1).target())
                    .collect(Collectors.toSet());
        }

        /** A compiler copies the block to each exit of the {@code try}. Only the copy for exceptions is marked, but the others have its lines. */
        private List<Call> copiesOfFinally(List<TryRange> ranges, List<Call> inTry) {
            TryRange range = ranges.getFirst();
            int end = endOfHandler(range.handler());
            List<Call> marked = callsFrom(range.handler())
                    .filter(call -> call.op().offset() < end)
                    .toList();
            Set<Key> keys = marked.stream()
                    .map(Call::key)
                    .filter(key -> key.line() != MethodCode.NO_LINE)
                    .collect(Collectors.toSet());
            if (keys.isEmpty()) {
                return Stream.concat(marked.stream(), ranges.stream().flatMap(each -> copyAt(each.end(), marked)))
                        .toList();
            }
            return callsFrom(range.start())
                    .filter(call -> keys.contains(call.key()) && !inTry.contains(call))
                    .toList();
        }

        /** Without line numbers: each copy begins where a range of the {@code try} ends. */
        private Stream<Call> copyAt(int exit, List<Call> marked) {
            List<Call> next = callsFrom(exit).limit(marked.size()).toList();
            return next.stream()
                            .map(Call::key)
                            .toList()
                            .equals(marked.stream().map(Call::key).toList())
                    ? next.stream()
                    : Stream.empty();
        }

        /** Where the handler throws its exception again; if it never does, its first jump or exit. */
        private int endOfHandler(int handler) {
            Op store = code.firstFrom(handler);
            int exception = variableOf(store);
            if (store != null && exception != NO_VARIABLE) {
                for (Op next : code.opsFrom(store.offset() + 1)) {
                    if (variableOf(next) == exception) {
                        if (next.instruction() instanceof LoadInstruction load
                                && load.typeKind() == TypeKind.REFERENCE) {
                            return next.offset();
                        }
                        break;
                    }
                }
            }
            for (Op next : code.opsFrom(handler)) {
                if (next.instruction() instanceof ReturnInstruction
                        || next.opcode() == Opcode.ATHROW
                        || next.jump() != null) {
                    return next.offset();
                }
            }
            return handler;
        }

        /** The local variable that the instruction loads or stores. */
        private static int variableOf(@Nullable Op op) {
            if (op != null && op.instruction() instanceof LoadInstruction load) {
                return load.slot();
            }
            return op != null && op.instruction() instanceof StoreInstruction store ? store.slot() : NO_VARIABLE;
        }

        private Stream<Call> callsFrom(int offset) {
            return calls.stream().filter(call -> call.op().offset() >= offset);
        }
    }
}
