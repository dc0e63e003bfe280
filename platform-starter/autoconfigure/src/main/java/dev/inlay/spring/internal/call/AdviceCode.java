package dev.inlay.spring.internal.call;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodRef;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the class file of advice that surrounds a method. */
final class AdviceCode {

    private static final Pattern JOIN_POINT =
            Pattern.compile("ProceedingJoinPoint;|/(Proxy|Reflective)?MethodInvocation;");

    private AdviceCode() {}

    /** Whether the advice certainly does not call a method again that has succeeded, as an aspect that logs or measures. */
    static boolean proceedsOnce(Method advice) {
        return ClassFiles.methodsIfReadable(advice.getDeclaringClass()).stream()
                .anyMatch(code -> code.method().equals(MethodRef.of(advice)) && proceedsOnce(code));
    }

    /** Without a loop, only a later call can follow a call whose result is not returned at once. */
    private static boolean proceedsOnce(MethodCode code) {
        List<Op> calls = code.ops().stream()
                .filter(op ->
                        op.callee() instanceof MethodRef callee && callee.name().equals("proceed"))
                .toList();
        return !calls.isEmpty()
                && code.ops().stream().noneMatch(AdviceCode::passesJoinPoint)
                && calls.stream().noneMatch(code::isInLoop)
                && calls.subList(0, calls.size() - 1).stream()
                        .allMatch(call -> code.after(call) instanceof Op next && next.opcode() == Opcode.ARETURN);
    }

    private static boolean passesJoinPoint(Op op) {
        String types = switch (op.instruction()) {
            case InvokeInstruction call -> call.type().stringValue();
            case InvokeDynamicInstruction lambda -> lambda.type().stringValue();
            case FieldInstruction field -> field.type().stringValue();
            default -> "";
        };
        return JOIN_POINT.matcher(types).find();
    }
}
