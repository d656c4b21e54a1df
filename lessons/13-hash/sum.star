# Adds up the character codes: a is 97, b is 98, and so on.
def hash(key):
    total = 0
    for letter in key:
        total = total + ord(letter)
    return total
