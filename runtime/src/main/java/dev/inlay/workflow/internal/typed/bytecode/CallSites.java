package dev.inlay.workflow.internal.typed.bytecode;

import java.io.IOException;
import java.io.InputStream;
import java.lang.StackWalker.StackFrame;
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
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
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

    private record Call(Key key, int offset, MethodInsnNode instruction) {}

    /** The {@code finally} blocks of these libraries are no cleanup of a workflow. */
    private static final List<String> LIBRARIES = List.of(
            "java.", "jdk.", "kotlin.", "kotlinx.", "reactor.", "org.springframework.aop.", CallStack.EXECUTOR + ".");

    private static final int NO_LINE = -1;
    private static final int MAJOR_VERSION_OFFSET = 7;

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
            try (InputStream file =
                    type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                if (file != null) {
                    byte[] bytes = file.readAllBytes();
                    // ASM refuses the versions of newer JDKs, although their instructions are the same.
                    bytes[MAJOR_VERSION_OFFSET] = Opcodes.V17;
                    new Parser(bytes).parse();
                }
            } catch (IOException e) {
                // Not cached, because another result for the same class would change the steps of a workflow.
                throw new LinkageError("the class file of " + type.getName() + " cannot be read", e);
            } catch (RuntimeException | LinkageError e) {
                sites.clear();
                LoggerFactory.getLogger("dapr.runtime.wfengine")
                        .warn(
                                "The class file of {} cannot be parsed, so a cancellation can skip a call in its finally blocks: {} (cure: ASM 9.5 or later, or WorkflowContext.uncancellable)",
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

    private final class Parser extends ClassReader {

        private int offset;

        Parser(byte[] file) {
            super(file);
        }

        @Override
        protected void readBytecodeInstructionOffset(int bytecodeOffset) {
            offset = bytecodeOffset;
        }

        void parse() {
            accept(
                    new ClassVisitor(Opcodes.ASM9) {
                        @Override
                        public MethodVisitor visitMethod(
                                int access,
                                String name,
                                String descriptor,
                                @Nullable String signature,
                                String @Nullable [] exceptions) {
                            return new MethodCalls(access, name, descriptor, Parser.this);
                        }
                    },
                    SKIP_FRAMES);
        }
    }

    private final class MethodCalls extends MethodNode {

        private final Parser parser;
        private final List<Call> calls = new ArrayList<>();
        private int line = NO_LINE;

        MethodCalls(int access, String name, String descriptor, Parser parser) {
            super(Opcodes.ASM9, access, name, descriptor, null, null);
            this.parser = parser;
        }

        @Override
        public void visitLineNumber(int number, Label start) {
            line = number;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String callee, String descriptor, boolean isInterface) {
            super.visitMethodInsn(opcode, owner, callee, descriptor, isInterface);
            calls.add(new Call(new Key(name, line, callee), parser.offset, (MethodInsnNode) instructions.getLast()));
        }

        @Override
        public void visitEnd() {
            Set<String> resources = resources();
            Set<Call> cleanup = new HashSet<>();
            Set<Call> beforeCleanup = new HashSet<>();
            Set<Call> covered = new HashSet<>();
            Set<Call> withResource = new HashSet<>();
            tryCatchBlocks.stream()
                    .collect(Collectors.groupingBy(range -> range.handler))
                    .values()
                    .forEach(ranges -> {
                        TryCatchBlockNode first = ranges.get(0);
                        List<Call> inTry = ranges.stream()
                                .flatMap(range -> between(range.start, range.end))
                                .toList();
                        List<Call> inFinally = first.type == null ? copiesOfFinally(ranges, inTry) : List.of();
                        covered.addAll(inTry);
                        cleanup.addAll(inFinally);
                        if (!inFinally.isEmpty()) {
                            beforeCleanup.addAll(inTry);
                        } else if (!resources.isEmpty() && "java/lang/Throwable".equals(first.type)) {
                            withResource.addAll(inTry);
                        }
                    });
            for (Call call : calls) {
                sites.computeIfAbsent(call.key(), absent -> new ArrayList<>(1))
                        .add(new Site(
                                call.offset(),
                                covered.contains(call) ? ResultUse.OTHER : ResultUse.of(call.instruction(), this),
                                cleanup.contains(call) || resources.contains(targetOf(call)),
                                beforeCleanup.contains(call) || withResource.contains(call),
                                call.key().line() == NO_LINE
                                        && !resources.contains(targetOf(call))
                                        && (cleanup.contains(call) || !withResource.contains(call)),
                                catchesAround(call)));
            }
        }

        private List<String> catchesAround(Call call) {
            int index = instructions.indexOf(call.instruction());
            return tryCatchBlocks.stream()
                    .filter(range -> range.type != null
                            && instructions.indexOf(range.start) < index
                            && index < instructions.indexOf(range.end))
                    .map(range -> range.type.replace('/', '.'))
                    .toList();
        }

        /** The calls that close the resources of a {@code try}. In the copy for exceptions, {@code addSuppressed} follows them. */
        private Set<String> resources() {
            return IntStream.range(1, calls.size())
                    .filter(i -> calls.get(i).key().callee().equals("addSuppressed")
                            && calls.get(i - 1).key().callee().equals("close"))
                    .mapToObj(i -> targetOf(calls.get(i - 1)))
                    .collect(Collectors.toSet());
        }

        /** The method, with the variable on which it is called. */
        private static String targetOf(Call call) {
            MethodInsnNode method = call.instruction();
            return (method.getPrevious() instanceof VarInsnNode load ? load.var : -1) + " " + method.owner + "."
                    + method.name + method.desc;
        }

        /** A compiler copies the block to each exit of the {@code try}. Only the copy for exceptions is marked, but the others have its lines. */
        private List<Call> copiesOfFinally(List<TryCatchBlockNode> ranges, List<Call> inTry) {
            TryCatchBlockNode range = ranges.get(0);
            List<Call> marked =
                    between(range.handler, endOfHandler(range.handler)).toList();
            Set<Key> keys = marked.stream()
                    .map(Call::key)
                    .filter(key -> key.line() != NO_LINE)
                    .collect(Collectors.toSet());
            if (keys.isEmpty()) {
                return Stream.concat(marked.stream(), ranges.stream().flatMap(each -> copyAt(each.end, marked)))
                        .toList();
            }
            return between(range.start, instructions.getLast())
                    .filter(call -> keys.contains(call.key()) && !inTry.contains(call))
                    .toList();
        }

        /** Without line numbers: each copy begins where a range of the {@code try} ends. */
        private Stream<Call> copyAt(AbstractInsnNode exit, List<Call> marked) {
            List<Call> next =
                    between(exit, instructions.getLast()).limit(marked.size()).toList();
            return next.stream()
                            .map(Call::key)
                            .toList()
                            .equals(marked.stream().map(Call::key).toList())
                    ? next.stream()
                    : Stream.empty();
        }

        /** Where the handler throws its exception again; if it never does, its first jump or exit. */
        private static AbstractInsnNode endOfHandler(AbstractInsnNode handler) {
            if (ResultUse.after(handler) instanceof VarInsnNode store) {
                for (AbstractInsnNode next = store.getNext(); next != null; next = next.getNext()) {
                    if (next instanceof VarInsnNode use && use.var == store.var) {
                        if (use.getOpcode() == Opcodes.ALOAD) {
                            return use;
                        }
                        break;
                    }
                }
            }
            for (AbstractInsnNode next = handler; next != null; next = next.getNext()) {
                if (ResultUse.returns(next) || next.getOpcode() == Opcodes.ATHROW || next.getOpcode() == Opcodes.GOTO) {
                    return next;
                }
            }
            return handler;
        }

        private Stream<Call> between(AbstractInsnNode start, AbstractInsnNode end) {
            return calls.stream()
                    .filter(call -> instructions.indexOf(call.instruction()) > instructions.indexOf(start)
                            && instructions.indexOf(call.instruction()) < instructions.indexOf(end));
        }
    }
}
