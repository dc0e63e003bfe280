package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Inlay's jars are compiled with one version of each library and used with older and newer ones, where a missing method would only be
 * noticed when it is called. CI runs this test at both ends of each generation of Spring Boot.
 */
@Tag("slow")
class LinkageTests {

    /** Their callers catch the error. */
    private static final Set<String> OPTIONAL = Set.of(
            "io.netty.handler.codec.http.HttpDecoderConfig.setStrictLineParsing(boolean)",
            "io.netty.handler.codec.http.HttpDecoderConfig.setUseRfc9112TransferEncoding(boolean)");

    @Test
    void theLibrariesOfTheApplicationHaveAllMethodsThatInlayCalls() {
        JavaClasses inlay = new ClassFileImporter()
                .withImportOption(new DoNotIncludeTests())
                .importPackages("dev.inlay");

        List<String> missing = inlay.stream()
                .flatMap(type -> type.getCodeUnitCallsFromSelf().stream())
                .map(call -> (CodeUnitAccessTarget) call.getTarget())
                .filter(target -> target.getOwner().isFullyImported())
                // A class can inherit the method from an optional library that this application lacks.
                .filter(target ->
                        target.getOwner().getAllRawSuperclasses().stream().allMatch(JavaClass::isFullyImported))
                // Methods as MethodHandle.invoke have the signature of the call.
                .filter(target -> !target.getOwner().getPackageName().startsWith("java."))
                .filter(target -> target.resolveMember().isEmpty())
                // A call on an interface names that interface, also for a method of Object.
                .filter(target -> !(target.getOwner().isInterface() && isOfObject(target)))
                .map(CodeUnitAccessTarget::getFullName)
                .filter(name -> !OPTIONAL.contains(name))
                .distinct()
                .toList();

        assertThat(missing).isEmpty();
    }

    private static boolean isOfObject(CodeUnitAccessTarget target) {
        return Stream.of(Object.class.getMethods())
                .anyMatch(method -> method.getName().equals(target.getName())
                        && method.getParameterCount()
                                == target.getRawParameterTypes().size());
    }
}
