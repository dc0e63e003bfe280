package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Inlay's jars are compiled with the libraries of Spring Boot 3.5 and used with those of Spring Boot 4, where a missing
 * method would only be noticed when it is called.
 */
class LinkageTests {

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
                .map(CodeUnitAccessTarget::getFullName)
                .distinct()
                .toList();

        assertThat(missing).isEmpty();
    }
}
