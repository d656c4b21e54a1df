# Adds up the codes of all the characters.
def hash(key):
    total = 0
    for letter in key:
        total = total + ord(letter)
    return total
