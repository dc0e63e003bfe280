package dev.inlay.internal.bytecode;

import static java.lang.constant.ConstantDescs.MTD_void;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.internal.bytecode.MethodCode.Op;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClassFilesTests {

    private static final byte[] FILE = ClassFile.of()
            .build(
                    ClassDesc.of("Shop"),
                    type -> type.withMethodBody(
                            "run",
                            MTD_void,
                            ClassFile.ACC_STATIC,
                            code -> code.nop().lineNumber(7).nop().lineNumber(0).return_()));

    /** A class whose loader has this file for it. */
    private static Class<?> classWith(byte @Nullable [] file) {
        return new ClassLoader() {
            Class<?> define() {
                return defineClass("Shop", FILE, 0, FILE.length);
            }

            @Override
            public @Nullable InputStream getResourceAsStream(String name) {
                return file == null ? null : new ByteArrayInputStream(file);
            }
        }.define();
    }

    @Test
    void anInstructionHasTheLineThatAStackFrameReports() throws IOException {
        assertThat(ClassFiles.methodsOf(classWith(FILE)).getFirst().ops())
                .extracting(Op::line)
                .containsExactly(MethodCode.NO_LINE, 7, 0);
    }

    @Test
    void aClassWithoutAFileHasNoMethods() throws IOException {
        assertThat(ClassFiles.methodsOf(classWith(null))).isEmpty();
    }

    @Test
    void aTruncatedFileIsRefusedAtOnceAndCountsAsMissingForACheck() {
        // The last two bytes only count the attributes of the class.
        for (int length = 0; length < FILE.length - 2; length++) {
            Class<?> type = classWith(Arrays.copyOf(FILE, length));

            assertThatIllegalArgumentException().isThrownBy(() -> ClassFiles.methodsOf(type));
            assertThat(ClassFiles.methodsIfReadable(type)).isEmpty();
        }
    }
}
