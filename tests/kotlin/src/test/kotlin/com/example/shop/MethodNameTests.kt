package com.example.shop

import dev.inlay.internal.kotlin.KotlinMethods
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test

@Tag("slow")
class MethodNameTests {

    @JvmInline
    value class Cents(val amount: Long)

    class Work {
        internal fun inner() {}

        fun pay(cents: Cents) = cents.amount

        internal fun both(cents: Cents) = cents.amount

        fun send() {}

        fun `send-invoice`() {}
    }

    @Test
    fun aFunctionHasTheNameOfItsSource() {
        val compiled = Work::class.java.declaredMethods.filterNot { it.isSynthetic }

        assertThat(compiled.map { it.name }).doesNotContain("inner", "pay", "both")
        assertThat(compiled.map(KotlinMethods::name)).containsExactlyInAnyOrder("inner", "pay", "both", "send", "send-invoice")
    }
}
