package dev.inlay.workflow.internal.typed.bytecode;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** What a method does after a call. With any use but {@link #OTHER}, the call is a tail call: the method can return before the result is known. */
public enum ResultUse {
    RETURNED,
    /** The method returns the value of the {@code Mono} or future. */
    UNWRAPPED,
    DISCARDED,
    /** Also where the bytecode is unknown. */
    OTHER;

    /** Ends the search in an endless loop. */
    private static final int MAX_INSTRUCTIONS = 32;

    private static final Set<String> UNWRAPPING = Set.of(
            "reactor/core/publisher/Mono.block()Ljava/lang/Object;",
            "java/util/concurrent/CompletableFuture.join()Ljava/lang/Object;");

    /** This use, followed by another one. */
    ResultUse then(ResultUse next) {
        if (this == OTHER || (next == UNWRAPPED && this != RETURNED)) {
            return OTHER;
        }
        return next == RETURNED ? this : next;
    }

    /** For a call that no exception handler covers. */
    static ResultUse of(MethodInsnNode call, MethodNode method) {
        Type value = Type.getReturnType(call.desc);
        ResultUse use = value.getSort() == Type.VOID ? DISCARDED : RETURNED;
        AbstractInsnNode next = after(call);
        for (int count = 0; next != null && count < MAX_INSTRUCTIONS; count++, next = after(next)) {
            int opcode = next.getOpcode();
            if (returns(next)) {
                // A byte becomes an int without an instruction.
                return use == DISCARDED || opcode == Opcodes.ARETURN || value.equals(Type.getReturnType(method.desc))
                        ? use
                        : OTHER;
            } else if (opcode == Opcodes.GOTO) {
                next = ((JumpInsnNode) next).label;
            } else if (use == DISCARDED) {
                if (!isNullOrUnit(next)) {
                    return OTHER;
                }
            } else if (opcode == Opcodes.POP || opcode == Opcodes.POP2) {
                use = use.then(DISCARDED);
            } else if (next instanceof MethodInsnNode other
                    && UNWRAPPING.contains(other.owner + "." + other.name + other.desc)) {
                use = use.then(UNWRAPPED);
            } else if (next instanceof VarInsnNode store
                    && opcode == value.getOpcode(Opcodes.ISTORE)
                    && after(store) instanceof VarInsnNode load
                    && load.getOpcode() == value.getOpcode(Opcodes.ILOAD)
                    && load.var == store.var) {
                next = load;
            } else if (opcode != Opcodes.CHECKCAST && !boxes(next, value)) {
                return OTHER;
            }
        }
        return OTHER;
    }

    static boolean returns(AbstractInsnNode instruction) {
        return instruction.getOpcode() >= Opcodes.IRETURN && instruction.getOpcode() <= Opcodes.RETURN;
    }

    /** Skips labels and line numbers. */
    static @Nullable AbstractInsnNode after(AbstractInsnNode instruction) {
        AbstractInsnNode next = instruction.getNext();
        while (next != null && next.getOpcode() <= Opcodes.NOP) {
            next = next.getNext();
        }
        return next;
    }

    private static boolean isNullOrUnit(AbstractInsnNode instruction) {
        return instruction.getOpcode() == Opcodes.ACONST_NULL
                || (instruction instanceof FieldInsnNode field && field.owner.equals("kotlin/Unit"));
    }

    private static boolean boxes(AbstractInsnNode instruction, Type value) {
        return value.getSort() < Type.ARRAY
                && instruction instanceof MethodInsnNode call
                && call.name.equals("valueOf")
                && call.owner.startsWith("java/lang/")
                && !call.owner.equals("java/lang/String")
                && call.desc.startsWith("(" + value.getDescriptor() + ")");
    }
}
