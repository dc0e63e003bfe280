package com.example.harbor;

import com.example.runs.Server;

class DeliveryOnPostgresTests extends DeliveryTests {

    DeliveryOnPostgresTests() {
        super(Server.POSTGRESQL);
    }
}
