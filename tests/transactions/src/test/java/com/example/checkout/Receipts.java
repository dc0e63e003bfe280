package com.example.checkout;

import dev.inlay.spring.data.StateRepository;
import org.springframework.data.annotation.Id;
import org.springframework.data.keyvalue.annotation.KeySpace;

interface Receipts extends StateRepository<Receipts.Receipt, String> {

    @KeySpace("receipt")
    record Receipt(@Id String id) {}
}
