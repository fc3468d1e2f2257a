# SPDX-License-Identifier: Apache-2.0
import os
import time


def is_open(gate, number):
    return os.path.exists("FOLDER/%s-%d" % (gate, number))


def wait_at(gate, number):
    while not is_open(gate, number):
        time.sleep(0.02)


def steps(number, value):
    with open("FOLDER/ran", "a") as ran:
        ran.write("%d\n" % number)
    wait_at("PRINT", number)
    for line in range(1, LINES + 1):
        print("line %d of paragraph %d: %d" % (line, number, value + line))
        if not is_open("HURRY", number):
            time.sleep(0.1)
    wait_at("END", number)
