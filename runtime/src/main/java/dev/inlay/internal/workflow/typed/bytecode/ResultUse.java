package dev.inlay.internal.workflow.typed.bytecode;

import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodRef;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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

    private static final Set<MethodRef> UNWRAPPING = Set.of(
            new MethodRef("reactor/core/publisher/Mono", "block", "()Ljava/lang/Object;"),
            new MethodRef("java/util/concurrent/CompletableFuture", "join", "()Ljava/lang/Object;"));

    /** This use, followed by another one. */
    ResultUse then(ResultUse next) {
        if (this == OTHER || (next == UNWRAPPED && this != RETURNED)) {
            return OTHER;
        }
        return next == RETURNED ? this : next;
    }

    /** For a call that no exception handler covers. */
    static ResultUse of(Op call, MethodCode code) {
        ClassDesc value = Objects.requireNonNull(call.callee()).returnType();
        ResultUse use = value.equals(ConstantDescs.CD_void) ? DISCARDED : RETURNED;
        Op next = code.after(call);
        for (int count = 0; next != null && count < MAX_INSTRUCTIONS; count++) {
            Opcode opcode = next.opcode();
            MethodRef callee = next.callee();
            Integer jump = next.jump();
            Op following = code.after(next);
            if (next.instruction() instanceof ReturnInstruction) {
                // A byte becomes an int without an instruction.
                return use == DISCARDED
                                || opcode == Opcode.ARETURN
                                || value.equals(code.method().returnType())
                        ? use
                        : OTHER;
            } else if (jump != null) {
                following = code.firstFrom(jump);
            } else if (use == DISCARDED) {
                if (!isNullOrUnit(next)) {
                    return OTHER;
                }
            } else if (opcode == Opcode.POP || opcode == Opcode.POP2) {
                use = use.then(DISCARDED);
            } else if (callee != null && UNWRAPPING.contains(callee)) {
                use = use.then(UNWRAPPED);
            } else if (following != null && storesAndLoads(next, following, value)) {
                following = code.after(following);
            } else if (opcode != Opcode.CHECKCAST && !boxes(callee, value)) {
                return OTHER;
            }
            next = following;
        }
        return OTHER;
    }

    private static boolean storesAndLoads(Op first, Op second, ClassDesc value) {
        TypeKind kind = TypeKind.from(value).asLoadable();
        return first.instruction() instanceof StoreInstruction store
                && store.typeKind() == kind
                && second.instruction() instanceof LoadInstruction load
                && load.typeKind() == kind
                && load.slot() == store.slot();
    }

    private static boolean isNullOrUnit(Op op) {
        return op.opcode() == Opcode.ACONST_NULL
                || (op.instruction() instanceof FieldInstruction field
                        && field.owner().name().equalsString("kotlin/Unit"));
    }

    private static boolean boxes(@Nullable MethodRef callee, ClassDesc value) {
        return value.isPrimitive()
                && callee != null
                && callee.name().equals("valueOf")
                && callee.owner().startsWith("java/lang/")
                && !callee.owner().equals("java/lang/String")
                && callee.descriptor().startsWith("(" + value.descriptorString() + ")");
    }
}
