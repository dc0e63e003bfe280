package com.example.harbor;

import com.example.runs.Server;

class DeliveryOnMariaDbTests extends DeliveryTests {

    DeliveryOnMariaDbTests() {
        super(Server.MARIADB);
    }
}
