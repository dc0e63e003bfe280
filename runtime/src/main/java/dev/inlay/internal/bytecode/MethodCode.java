package dev.inlay.internal.bytecode;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.attribute.LineNumberInfo;
import java.lang.classfile.attribute.LineNumberTableAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The instructions and the exception table of a method. Positions are offsets in its bytecode. Immutable. */
public final class MethodCode {

    /** As in a stack frame. */
    public static final int NO_LINE = -1;

    /**
     * An instruction with its place.
     *
     * @param isLabelled whether a line, a range or the target of a jump begins here
     * @param callee the method that it calls, if any
     * @param lambda the lambda that it creates, if any
     * @param jump the offset at which a {@code goto} continues; null for other instructions
     */
    public record Op(
            Instruction instruction,
            int offset,
            int line,
            boolean isLabelled,
            @Nullable MethodRef callee,
            @Nullable Lambda lambda,
            @Nullable Integer jump) {

        public Opcode opcode() {
            return instruction.opcode();
        }

        /** For a message: 0 in a class without line numbers. */
        public int lineOrZero() {
            return Math.max(line, 0);
        }
    }

    /**
     * An entry of the exception table. A {@code try} is compiled to one for each type and each range between its exits.
     *
     * @param end exclusive
     * @param type the internal name of the class; null for a {@code finally}
     */
    public record TryRange(
            int start, int end, int handler, @Nullable String type) {

        public boolean covers(Op op) {
            return start <= op.offset() && op.offset() < end;
        }
    }

    private final MethodRef method;
    private final NavigableMap<Integer, Op> ops = new TreeMap<>();
    private final List<TryRange> tryRanges = new ArrayList<>();

    /** The targets of the jumps that go back, by the offsets of the jumps. */
    private final NavigableMap<Integer, Integer> loopStarts = new TreeMap<>();

    MethodCode(String owner, MethodModel model) {
        method = new MethodRef(
                owner, model.methodName().stringValue(), model.methodType().stringValue());
        model.findAttribute(Attributes.code()).ifPresent(this::read);
    }

    private void read(CodeAttribute code) {
        for (ExceptionCatch range : code.exceptionHandlers()) {
            tryRanges.add(new TryRange(
                    code.labelToBci(range.tryStart()),
                    code.labelToBci(range.tryEnd()),
                    code.labelToBci(range.handler()),
                    range.catchType().map(ClassEntry::asInternalName).orElse(null)));
        }
        Map<Integer, Integer> lines = linesOf(code);
        int offset = 0;
        int line = NO_LINE;
        boolean followsLabel = false;
        for (CodeElement element : code) {
            if (element instanceof Instruction instruction) {
                line = lines.getOrDefault(offset, line);
                ops.put(
                        offset,
                        new Op(
                                instruction,
                                offset,
                                line,
                                followsLabel || lines.containsKey(offset),
                                instruction instanceof InvokeInstruction call ? MethodRef.of(call.method()) : null,
                                instruction instanceof InvokeDynamicInstruction call ? Lambda.of(call) : null,
                                jumpOf(instruction, code)));
                if (instruction instanceof BranchInstruction branch && code.labelToBci(branch.target()) <= offset) {
                    loopStarts.put(offset, code.labelToBci(branch.target()));
                }
                offset += instruction.sizeInBytes();
                followsLabel = false;
            } else if (element instanceof LabelTarget) {
                followsLabel = true;
            }
        }
    }

    /** By the offsets at which they begin. The elements of the code leave out the line 0, which a stack frame does report. */
    private static Map<Integer, Integer> linesOf(CodeAttribute code) {
        Map<Integer, Integer> lines = new HashMap<>();
        for (LineNumberTableAttribute table : code.findAttributes(Attributes.lineNumberTable())) {
            for (LineNumberInfo entry : table.lineNumbers()) {
                lines.put(entry.startPc(), entry.lineNumber());
            }
        }
        return lines;
    }

    private static @Nullable Integer jumpOf(Instruction instruction, CodeAttribute code) {
        return instruction instanceof BranchInstruction branch
                        && (branch.opcode() == Opcode.GOTO || branch.opcode() == Opcode.GOTO_W)
                ? code.labelToBci(branch.target())
                : null;
    }

    public MethodRef method() {
        return method;
    }

    /** In the order of the table, which has the innermost first. */
    public List<TryRange> tryRanges() {
        return tryRanges;
    }

    public Collection<Op> ops() {
        return ops.values();
    }

    /** Whether a later jump leads back to this instruction, or to one before it. */
    public boolean isInLoop(Op op) {
        return loopStarts.tailMap(op.offset()).values().stream().anyMatch(start -> start <= op.offset());
    }

    /** From this offset to the end. */
    public Collection<Op> opsFrom(int offset) {
        return ops.tailMap(offset, true).values();
    }

    public Op at(int offset) {
        return Objects.requireNonNull(ops.get(offset));
    }

    public @Nullable Op before(Op op) {
        Map.Entry<Integer, Op> previous = ops.lowerEntry(op.offset());
        return previous == null ? null : previous.getValue();
    }

    /** The next instruction that is no {@code nop}. */
    public @Nullable Op after(Op op) {
        return firstFrom(op.offset() + 1);
    }

    /** The first instruction from this offset on that is no {@code nop}. */
    public @Nullable Op firstFrom(int offset) {
        for (Op op : opsFrom(offset)) {
            if (op.opcode() != Opcode.NOP) {
                return op;
            }
        }
        return null;
    }
}
