package dev.inlay.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.asm.ClassReader;

class ClassFilesTests {

    @Test
    void a_class_file_that_opens_but_cannot_be_parsed_counts_as_missing() {
        assertThat(ClassFiles.read(getClass(), ClassReader::getSuperName)).contains("java/lang/Object");
        assertThat(ClassFiles.read(getClass(), file -> file.readInt(1_000_000))).isEmpty();
    }
}
