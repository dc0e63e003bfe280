package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson read a class by the parameter names of its constructor. The starter cannot depend on
 * jackson-module-parameter-names for this: Spring Boot would install it in the application's mapper, too.
 */
final class ConstructorParameters extends SimpleModule {

    private static final long serialVersionUID = 1;

    @Override
    public void setupModule(SetupContext context) {
        context.appendAnnotationIntrospector(new Names());
    }

    private static final class Names extends NopAnnotationIntrospector {

        private static final long serialVersionUID = 1;

        @Override
        public @Nullable String findImplicitPropertyName(AnnotatedMember member) {
            if (member instanceof AnnotatedParameter annotated
                    && annotated.getOwner().getMember() instanceof Executable creator) {
                Parameter parameter = creator.getParameters()[annotated.getIndex()];
                return parameter.isNamePresent() ? parameter.getName() : null;
            }
            return null;
        }
    }
}
