package dev.inlay.spring.internal.report;

import dev.inlay.spring.internal.ClassFiles;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/** Finds the calls of Inlay's clients in a class file whose {@code Mono} or {@code Flux} nobody can subscribe to. */
final class DiscardedCalls extends MethodVisitor {

    /** @param method the class and the name, as {@code StateClient.save} */
    record Call(String method, int line) {}

    private final List<Call> found = new ArrayList<>();
    private int line;

    /** The call whose result the previous instruction has left on the stack. */
    private @Nullable Call last;

    private DiscardedCalls() {
        super(SpringAsmInfo.ASM_VERSION);
    }

    /** Empty for a class without a class file, as in a native image. */
    static List<Call> in(Class<?> type) {
        DiscardedCalls calls = new DiscardedCalls();
        ClassFiles.visit(type, calls.forAllMethods());
        return calls.found;
    }

    private ClassVisitor forAllMethods() {
        return new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                last = null;
                line = 0;
                return DiscardedCalls.this;
            }
        };
    }

    private @Nullable Call reactiveCall(String owner, String name, String descriptor) {
        boolean isReactive = descriptor.endsWith(")Lreactor/core/publisher/Mono;")
                || descriptor.endsWith(")Lreactor/core/publisher/Flux;");
        return isReactive && owner.startsWith("dev/inlay/")
                ? new Call(owner.substring(owner.lastIndexOf('/') + 1) + "." + name, line)
                : null;
    }

    @Override
    public void visitLineNumber(int number, Label start) {
        line = number;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        last = reactiveCall(owner, name, descriptor);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.POP && last != null) {
            found.add(last);
        }
        last = null;
    }

    /** A method reference discards the result if its interface returns nothing, as in {@code keys.forEach(state::delete)}. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        last = null;
        if (arguments.length > 1
                && arguments[0] instanceof Type function
                && function.getDescriptor().endsWith(")V")
                && arguments[1] instanceof Handle target) {
            Call call = reactiveCall(target.getOwner(), target.getName(), target.getDesc());
            if (call != null) {
                found.add(call);
            }
        }
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        last = null;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        last = null;
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        last = null;
    }
}
