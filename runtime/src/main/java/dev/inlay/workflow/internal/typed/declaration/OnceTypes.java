package dev.inlay.workflow.internal.typed.declaration;

import dev.inlay.codec.internal.Supertypes;
import dev.inlay.workflow.WorkflowContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.slf4j.LoggerFactory;

/** Finds the classes of the application that a workflow class passes to {@code WorkflowContext.once} as literals. Reads class files. */
final class OnceTypes {

    private static final String METHOD = "once";
    private static final int MAJOR_VERSION_OFFSET = 7;

    private OnceTypes() {}

    static Set<Class<?>> of(Class<?> workflow) {
        Set<Class<?>> found = new LinkedHashSet<>();
        for (Class<?> each = workflow; each != null && !Supertypes.isOfJdk(each); each = each.getSuperclass()) {
            try (InputStream file =
                    each.getResourceAsStream("/" + each.getName().replace('.', '/') + ".class")) {
                byte[] bytes = file == null ? new byte[0] : file.readAllBytes();
                // Most workflows have no such call, and their start need not load a parser.
                if (new String(bytes, StandardCharsets.ISO_8859_1).contains(METHOD)) {
                    for (String name : Literals.in(bytes)) {
                        found.add(Class.forName(name, false, each.getClassLoader()));
                    }
                }
            } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
                LoggerFactory.getLogger("dapr.runtime.wfengine")
                        .warn(
                                "The class file of {} cannot be read, so a renamed field in a value of WorkflowContext.once goes unnoticed: {}",
                                each.getName(),
                                e.toString());
            }
        }
        return found;
    }

    /** The last literal before a call is its first argument, since the second one is a lambda. */
    private static final class Literals extends ClassVisitor {

        private final Set<String> names = new LinkedHashSet<>();

        Literals() {
            super(Opcodes.ASM9);
        }

        static Set<String> in(byte[] file) {
            // ASM refuses the versions of newer JDKs, although their instructions are the same.
            file[MAJOR_VERSION_OFFSET] = Opcodes.V17;
            Literals visitor = new Literals();
            new ClassReader(file).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return visitor.names;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String @Nullable [] thrown) {
            return new MethodVisitor(Opcodes.ASM9) {
                private @Nullable Type last;

                @Override
                public void visitLdcInsn(Object value) {
                    if (value instanceof Type literal) {
                        last = literal;
                    }
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String callee, String type, boolean isInterface) {
                    if (last != null
                            && callee.equals(METHOD)
                            && owner.equals(Type.getInternalName(WorkflowContext.class))
                            && !Supertypes.isOfJdk(last.getClassName())) {
                        names.add(last.getInternalName().replace('/', '.'));
                    }
                }
            };
        }
    }
}
