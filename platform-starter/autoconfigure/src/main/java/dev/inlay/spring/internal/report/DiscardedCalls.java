package dev.inlay.spring.internal.report;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.Lambda;
import dev.inlay.internal.bytecode.MethodCode;
import dev.inlay.internal.bytecode.MethodCode.Op;
import dev.inlay.internal.bytecode.MethodRef;
import java.lang.classfile.Opcode;
import java.util.ArrayList;
import java.util.List;

/** Finds the calls of Inlay's clients in a class file whose {@code Mono} or {@code Flux} nobody can subscribe to. */
final class DiscardedCalls {

    /** @param method the class and the name, as {@code StateClient.save} */
    record Call(String method, int line) {}

    private DiscardedCalls() {}

    /** Empty for a class without a class file, as in a native image. */
    static List<Call> in(Class<?> type) {
        List<Call> found = new ArrayList<>();
        for (MethodCode code : ClassFiles.methodsIfReadable(type)) {
            for (Op op : code.ops()) {
                MethodRef callee = op.callee();
                Lambda lambda = op.lambda();
                if (callee != null && isReactive(callee) && isPopped(op, code)) {
                    found.add(new Call(callee.shortName(), op.lineOrZero()));
                } else if (lambda != null && discardsResult(lambda) && isReactive(lambda.body())) {
                    found.add(new Call(lambda.body().shortName(), op.lineOrZero()));
                }
            }
        }
        return found;
    }

    private static boolean isReactive(MethodRef method) {
        return method.owner().startsWith("dev/inlay/")
                && (method.descriptor().endsWith(")Lreactor/core/publisher/Mono;")
                        || method.descriptor().endsWith(")Lreactor/core/publisher/Flux;"));
    }

    private static boolean isPopped(Op call, MethodCode code) {
        Op next = code.after(call);
        while (next != null && next.opcode() == Opcode.CHECKCAST) {
            next = code.after(next);
        }
        return next != null && next.opcode() == Opcode.POP;
    }

    /** A method reference discards the result if its interface returns nothing, as in {@code keys.forEach(state::delete)}. */
    private static boolean discardsResult(Lambda lambda) {
        return lambda.descriptor().endsWith(")V");
    }
}
