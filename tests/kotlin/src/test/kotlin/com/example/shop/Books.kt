package com.example.shop

import dev.inlay.spring.data.StateRepository
import org.springframework.data.annotation.Id
import org.springframework.data.annotation.Version
import org.springframework.data.keyvalue.annotation.KeySpace

/** Has a constructor without parameters, so Jackson needs no module for Kotlin. */
@KeySpace("book")
data class Book(@Id val id: String? = null, val title: String = "", @Version val version: String? = null)

interface Books : StateRepository<Book, String> {

    fun findByTitle(title: String): Book?
}
