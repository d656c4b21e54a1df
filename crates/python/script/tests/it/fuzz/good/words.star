"""Counts words, sorts them, and prints a table."""

def count(text):
    counts = {}
    for word in text.lower().replace(",", " ").split():
        if word not in counts:
            counts[word] = 0
        counts[word] += 1
    return counts

def hash(key):
    counts = count("the cat, the dog, the %s" % key)
    rows = sorted(counts.items(), key=lambda row: (-row[1], row[0]))
    for index, (word, times) in enumerate(rows):
        print("{}. {} {}".format(index + 1, word, "*" * times))
    total = sum(times for word, times in rows)
    return (len(rows), total) if rows else None
