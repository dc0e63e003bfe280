package dev.inlay.spring.job;

import dev.inlay.job.TaskCall;
import dev.inlay.spring.internal.ClassFiles;
import dev.inlay.spring.internal.call.ProxyCheck;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the function of a task that calls a private or final method, which would run on the proxy itself. Only the class file shows that.
 * The class of a lambda does not identify its body, so all in its class that are for the same type are checked.
 */
final class TaskCallCheck extends ClassVisitor {

    /** @param signature the name and the descriptor */
    private record Call(String owner, String signature) {}

    private final String typeDescriptor;
    private final Set<String> owners = new HashSet<>();
    private final Map<String, Method> unrecorded = new HashMap<>();
    private final Map<String, List<Call>> bodies = new HashMap<>();
    private final List<Call> functions = new ArrayList<>();

    private TaskCallCheck(Class<?> type) {
        super(SpringAsmInfo.ASM_VERSION);
        this.typeDescriptor = Type.getDescriptor(type);
        owners.add(Type.getInternalName(type));
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            owners.add(Type.getInternalName(method.getDeclaringClass()));
            if (!Modifier.isStatic(method.getModifiers()) && !ProxyCheck.canOverride(type, method)) {
                unrecorded.put(method.getName() + Type.getMethodDescriptor(method), method);
            }
        }
    }

    /** @throws IllegalArgumentException if there is such a function */
    static void check(Class<?> type, Class<?> function) {
        TaskCallCheck check = new TaskCallCheck(type);
        if (!check.unrecorded.isEmpty()) {
            String source = Type.getInternalName(function).replaceFirst("\\$\\$Lambda.*", "");
            check.read(function, source);
            check.functions.forEach(each -> check.checkFunction(each, source));
        }
    }

    private void read(Class<?> function, String source) {
        ClassFiles.visit(source, function, this);
        if (!function.isHidden()) {
            bodies.keySet().stream()
                    .filter(method -> method.startsWith("call(" + typeDescriptor))
                    .forEach(method -> functions.add(new Call(source, method)));
        }
    }

    private void checkFunction(Call function, String source) {
        List<Call> calls = function.owner().equals(source) && takesProxy(function)
                ? bodies.getOrDefault(function.signature(), List.of())
                : List.of(function);
        // Beside a call that is recorded, a private method computes an argument on the real bean.
        if (calls.stream()
                .anyMatch(call -> takesProxy(call)
                        || (owners.contains(call.owner()) && !unrecorded.containsKey(call.signature())))) {
            return;
        }
        for (Call call : calls) {
            Method method = owners.contains(call.owner()) ? unrecorded.get(call.signature()) : null;
            if (method != null) {
                throw new IllegalArgumentException(
                        "a task in " + source.replace('/', '.') + " calls "
                                + method.getDeclaringClass().getSimpleName() + "." + method.getName()
                                + ", which a proxy cannot record (cure: make that method public and not final, and annotate it with @Durable)");
            }
        }
    }

    private boolean takesProxy(Call call) {
        return call.signature().contains(typeDescriptor);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        List<Call> calls = new ArrayList<>();
        bodies.put(name + descriptor, calls);
        return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String called, String types, boolean isInterface) {
                if (opcode != Opcodes.INVOKESTATIC || types.contains(typeDescriptor)) {
                    calls.add(new Call(owner, called + types));
                }
            }

            @Override
            public void visitInvokeDynamicInsn(String called, String types, Handle factory, Object... arguments) {
                if (Type.getReturnType(types).getClassName().startsWith(TaskCall.class.getName())
                        && arguments.length > 2
                        && arguments[1] instanceof Handle body
                        && arguments[2].toString().startsWith("(" + typeDescriptor)) {
                    functions.add(new Call(body.getOwner(), body.getName() + body.getDesc()));
                }
            }
        };
    }
}
