package dev.inlay.internal.bytecode;

import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;

/**
 * A method or a constructor, as a class file names it.
 *
 * @param owner the internal name of the class
 */
public record MethodRef(String owner, String name, String descriptor) {

    public static MethodRef of(Executable target) {
        Class<?> returned = target instanceof Method method ? method.getReturnType() : void.class;
        return new MethodRef(
                ClassFiles.internalName(target.getDeclaringClass()),
                target instanceof Method ? target.getName() : ConstantDescs.INIT_NAME,
                MethodType.methodType(returned, target.getParameterTypes()).descriptorString());
    }

    static MethodRef of(MemberRefEntry entry) {
        return new MethodRef(
                entry.owner().asInternalName(),
                entry.name().stringValue(),
                entry.type().stringValue());
    }

    public boolean isConstructor() {
        return name.equals(ConstantDescs.INIT_NAME);
    }

    public ClassDesc returnType() {
        return MethodTypeDesc.ofDescriptor(descriptor).returnType();
    }

    /** The name and the descriptor, which identify the method within its class. */
    public String signature() {
        return name + descriptor;
    }

    /** For a message, such as {@code StateClient.save}. */
    public String shortName() {
        return owner.substring(owner.lastIndexOf('/') + 1) + "." + name;
    }
}
