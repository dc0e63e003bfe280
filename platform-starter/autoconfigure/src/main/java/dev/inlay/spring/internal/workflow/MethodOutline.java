package dev.inlay.spring.internal.workflow;

import dev.inlay.spring.internal.ClassFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;

/** The calls and the {@code catch} blocks in the bytecode of a method. Classes have their internal names. */
final class MethodOutline extends MethodVisitor {

    /** Also stands for the creation of a lambda or a method reference. */
    record Call(String owner, String name, String descriptor) {}

    /** One type of a {@code catch}, for one of the ranges that its {@code try} is compiled to. */
    record Catch(Label start, Label end, Label handler, String type) {}

    /** Stands for a {@code throw} among the calls. */
    static final Call THROW = new Call("", "throw", "");

    final List<Call> calls = new ArrayList<>();
    final List<Catch> catches = new ArrayList<>();
    final Set<String> created = new HashSet<>();

    private final Map<Label, Integer> positions = new HashMap<>();
    private final Map<Label, Integer> lines = new HashMap<>();
    private int lastLine;

    private MethodOutline() {
        super(SpringAsmInfo.ASM_VERSION);
    }

    /** Empty if the class file cannot be read. */
    static Map<Call, MethodOutline> allOf(Class<?> type) {
        return ClassFiles.read(type, MethodOutline::allIn).orElse(Map.of());
    }

    private static Map<Call, MethodOutline> allIn(ClassReader reader) {
        Map<Call, MethodOutline> methods = new LinkedHashMap<>();
        ClassVisitor visitor = new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public MethodVisitor visitMethod(
                    int access,
                    String name,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] exceptions) {
                MethodOutline outline = new MethodOutline();
                if ((access & Opcodes.ACC_ABSTRACT) == 0) {
                    methods.put(new Call(reader.getClassName(), name, descriptor), outline);
                }
                return outline;
            }
        };
        reader.accept(visitor, ClassReader.SKIP_FRAMES);
        return methods;
    }

    List<Call> callsIn(Catch block) {
        return calls.subList(
                Objects.requireNonNull(positions.get(block.start())),
                Objects.requireNonNull(positions.get(block.end())));
    }

    int lineOf(Catch block) {
        return lines.getOrDefault(block.handler(), 0);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
        if (type != null) {
            catches.add(new Catch(start, end, handler, type));
        }
    }

    @Override
    public void visitLabel(Label label) {
        positions.put(label, calls.size());
        lines.put(label, lastLine);
    }

    @Override
    public void visitLineNumber(int line, Label start) {
        lastLine = line;
        lines.put(start, line);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.ATHROW) {
            calls.add(THROW);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        calls.add(new Call(owner, name, descriptor));
        if (name.equals("<init>")) {
            created.add(owner);
        }
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        if (arguments.length > 1 && arguments[1] instanceof Handle body) {
            visitMethodInsn(Opcodes.INVOKEDYNAMIC, body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
        }
    }
}
