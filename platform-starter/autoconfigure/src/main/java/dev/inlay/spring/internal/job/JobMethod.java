package dev.inlay.spring.internal.job;

import dev.inlay.codec.JsonCodec;
import dev.inlay.job.Job;
import dev.inlay.job.JobName;
import dev.inlay.spring.internal.method.BeanMethod;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;

/**
 * A method with {@link Job @Job}, and what its parameters get.
 *
 * @param nameIndex the position of the parameter for the name of the job; negative if there is none
 * @param dataIndex the same for its data
 */
record JobMethod(BeanMethod method, int nameIndex, int dataIndex) {

    /** @throws InvalidBeanMethodException if there is nothing to give to a parameter */
    static JobMethod of(BeanMethod method) {
        // Also finds annotations on the parameters of an interface.
        MethodParameter[] parameters = new AnnotatedMethod(method.method()).getMethodParameters();
        int count = method.parameters().size();
        int name = -1;
        int data = -1;
        for (int i = 0; i < count; i++) {
            boolean isName = parameters[i].hasParameterAnnotation(JobName.class);
            if ((isName ? name : data) >= 0) {
                throw new InvalidBeanMethodException(
                        method,
                        Job.class,
                        "has " + count
                                + " parameters (expected: at most one for the data of the job, and one with @JobName)");
            } else if (!isName) {
                data = i;
            } else if (parameters[i].getParameterType() == String.class) {
                name = i;
            } else {
                throw new InvalidBeanMethodException(
                        method,
                        Job.class,
                        "has @JobName on a parameter of the type "
                                + parameters[i].getParameterType().getSimpleName() + " (expected: String)");
            }
        }
        return new JobMethod(method, name, data);
    }

    boolean hasData() {
        return dataIndex >= 0;
    }

    @Nullable Type dataType() {
        return hasData()
                ? GenericTypeResolver.resolveType(method.parameters().get(dataIndex), method.beanClass())
                : null;
    }

    @Nullable Object[] arguments(String name, byte[] body, JsonCodec json) {
        Type type = dataType();
        Object data = type != null && body.length > 0 ? json.decode(body, type) : null;
        @Nullable Object[] arguments = new Object[Math.max(nameIndex, dataIndex) + 1];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = i == nameIndex ? name : data;
        }
        return arguments;
    }
}
